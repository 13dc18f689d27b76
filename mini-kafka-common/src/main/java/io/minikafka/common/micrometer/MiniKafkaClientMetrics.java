package io.minikafka.common.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.SoftwareVersion;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the metrics of a client under the names and tags that Micrometer gives to those of Kafka's clients, for
 * example {@code new MiniKafkaClientMetrics(producer::metrics).bindTo(registry)}. Close it together with the client.
 *
 * <p>Threads: any thread may call any method. One daemon thread looks for new topics and partitions every second.
 */
public final class MiniKafkaClientMetrics implements MeterBinder, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MiniKafkaClientMetrics.class);

    private final Supplier<? extends Map<MetricName, ? extends Metric>> metrics;
    private final Tags tags;
    private final ScheduledExecutorService refresher =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("client-meters", true));
    private final List<ClientMeters> bound = new ArrayList<>(); // its lock also guards the elements

    /** Takes the method {@code metrics} of a producer, a consumer or a listener. */
    public MiniKafkaClientMetrics(Supplier<? extends Map<MetricName, ? extends Metric>> metrics) {
        this(metrics, Tags.empty());
    }

    /** Adds {@code tags} to every meter. */
    public MiniKafkaClientMetrics(Supplier<? extends Map<MetricName, ? extends Metric>> metrics, Iterable<Tag> tags) {
        this.metrics = Objects.requireNonNull(metrics, "metrics");
        // Prometheus needs the same tags as on the meters of Kafka's clients in the same registry.
        this.tags = Tags.of("kafka.version", "mini-kafka-" + SoftwareVersion.CURRENT)
                .and(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        synchronized (bound) {
            if (refresher.isShutdown()) {
                throw new IllegalStateException("the binder is closed");
            }
            if (bound.isEmpty()) {
                refresher.scheduleWithFixedDelay(this::refresh, 1, 1, TimeUnit.SECONDS);
            }
            bound.add(new ClientMeters(registry, tags));
            refresh();
        }
    }

    private void refresh() {
        synchronized (bound) {
            for (ClientMeters meters : bound) {
                try {
                    meters.show(metrics.get().values());
                } catch (RuntimeException e) {
                    LOG.warn("the meters of a client could not be updated", e);
                }
            }
        }
    }

    /** Removes the meters from their registries. Does not close the client. */
    @Override
    public void close() {
        synchronized (bound) {
            refresher.shutdown();
            bound.forEach(meters -> meters.show(List.of()));
            bound.clear();
        }
    }
}
