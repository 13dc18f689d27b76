package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.micrometer.MiniKafkaClientMetrics;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The binder with the registry of Prometheus, which has stricter rules for names and tags than the simple one. */
final class ClientPrometheusTest extends RunningBroker {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Test
    void aScrapeHasEveryMeterWhileMetersAreReplaced() {
        try (var producer = clients.producer();
                var busy = clients.consumer("client.id", "busy");
                var idle = clients.consumer("client.id", "idle", "group.id", "idle");
                var ofProducer = new MiniKafkaClientMetrics(producer::metrics);
                var ofBusy = new MiniKafkaClientMetrics(busy::metrics);
                var ofIdle = new MiniKafkaClientMetrics(idle::metrics)) {
            List.of(ofProducer, ofBusy, ofIdle).forEach(binder -> binder.bindTo(registry));
            awaitLags("busy", "idle");

            producer.send(new ProducerRecord<>("orders", 0, null, "coffee")).join();
            busy.assign(List.of(new TopicPartition("orders", 0)));
            assertThat(busy.poll(Duration.ofSeconds(30))).hasSize(1);
            awaitLags("orders");

            busy.unsubscribe();
            awaitLags("busy", "idle");
        }
        assertThat(registry.scrape()).isEmpty();
    }

    /** Waits for one series of the maximum lag for each of these values of a tag. */
    private void awaitLags(String... values) {
        await().untilAsserted(() -> {
            List<String> series = registry.scrape()
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
            List<String> lags = series.stream()
                    .filter(line -> line.contains("records_lag_max{"))
                    .toList();
            assertThat(series).hasSameSizeAs(registry.getMeters());
            assertThat(lags).hasSameSizeAs(values);
            assertThat(lags.toString()).contains(values);
        });
    }
}
