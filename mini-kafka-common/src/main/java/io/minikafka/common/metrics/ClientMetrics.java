package io.minikafka.common.metrics;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All metrics of one client.
 *
 * <p>Threads: any thread may call any method.
 */
public final class ClientMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientMetrics.class);
    private static final AtomicInteger UNNAMED_CLIENTS = new AtomicInteger();

    private final MetricsConfig config;
    private final String clientId;
    private final Optional<JmxReporter> jmx;
    private final Map<MetricName, Metric> metrics = new ConcurrentHashMap<>();
    private final Set<MetricGroup> groups = new HashSet<>(); // its lock guards all changes, and the reporter
    private boolean closed;

    /** The {@code domain} is that of the MBeans, such as {@code kafka.producer}. */
    public ClientMetrics(MetricsConfig config, String domain, String clientId) {
        this.config = config;
        this.clientId = clientId;
        for (String reporter : config.reporters) {
            if (!reporter.equals(MetricsConfig.JMX_REPORTER)) {
                LOG.warn(
                        "metric.reporters names {}, which is ignored; allowed: {}",
                        reporter,
                        MetricsConfig.JMX_REPORTER);
            }
        }
        // A runtime from jlink may have no JMX.
        boolean usesJmx = config.reporters.contains(MetricsConfig.JMX_REPORTER)
                && ModuleLayer.boot().findModule("java.management").isPresent();
        this.jmx = usesJmx ? Optional.of(new JmxReporter(domain)) : Optional.empty();
    }

    /** Returns {@code PREFIX-NUMBER}, which tells apart the metrics of clients that have no {@code client.id}. */
    public static String uniqueId(String prefix) {
        return prefix + "-" + UNNAMED_CLIENTS.incrementAndGet();
    }

    public Sensor sensor() {
        return new Sensor(config, System::nanoTime);
    }

    /** Begins a group with the tag {@code client-id} and further tags, whose names and values alternate. */
    public MetricGroup group(String name, String... tags) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("client-id", clientId);
        for (int i = 0; i < tags.length; i += 2) {
            all.put(tags[i], tags[i + 1]);
        }
        return new MetricGroup(this, name, all);
    }

    /** A read-only view, which shows later changes. */
    public Map<MetricName, Metric> view() {
        return Collections.unmodifiableMap(metrics);
    }

    void register(MetricGroup group) {
        synchronized (groups) {
            if (!closed && groups.add(group)) {
                group.metrics.values().forEach(metric -> metrics.put(metric.metricName(), metric));
                jmx.ifPresent(reporter -> reporter.register(group));
            }
        }
    }

    void remove(MetricGroup group) {
        synchronized (groups) {
            if (groups.remove(group)) {
                group.metrics.values().forEach(metric -> metrics.remove(metric.metricName(), metric));
                jmx.ifPresent(reporter -> reporter.unregister(group));
            }
        }
    }

    /** Removes the MBeans. As in Kafka, the application can still read the last values from {@link #view}. */
    @Override
    public void close() {
        synchronized (groups) {
            closed = true;
            jmx.ifPresent(reporter -> groups.forEach(reporter::unregister));
            groups.clear();
        }
    }
}
