package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.common.MetricName;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.it.TestBroker;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ClientMetricsDocTest {
    private static final String FILE = "docs/reference/client-metrics.md";

    private static final String HEAD = """
            # Metrics of the Java clients

            <!-- Generated from running clients. Do not edit. To regenerate:
            mvn -B -pl mini-kafka-integration-tests -am test -Dtest=ClientMetricsDocTest -Dsurefire.failIfNoSpecifiedTests=false -Dminikafka.writeDocs=true
            -->

            Each heading names a group of metrics and its tags. A `-rate` is per second. Rates, averages, minimums and maximums cover the last
            30 to 60 seconds by default. The [client reference](java-clients.md#metrics) explains the names in JMX and Micrometer.
            """;

    @Test
    void thePageListsTheMetricsThatTheClientsHave(@TempDir Path folder) throws IOException {
        Map<String, Map<String, String>> groups = new TreeMap<>();
        for (MetricName metric : metrics(folder)) {
            String title =
                    metric.group() + " (" + String.join(", ", metric.tags().keySet()) + ")";
            String meaning = metric.description().replaceFirst(", (per second|in total|average|minimum|maximum)$", "");
            groups.computeIfAbsent(title, absent -> new LinkedHashMap<>())
                    .merge(meaning, "`" + metric.name() + "`", (first, second) -> first + ", " + second);
        }
        StringBuilder expected = new StringBuilder(HEAD);
        groups.forEach((title, rows) -> {
            expected.append("\n## " + title + "\n\n| Metrics | Meaning |\n|---|---|\n");
            rows.forEach((meaning, names) -> expected.append("| " + names + " | " + meaning + " |\n"));
        });

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.writeString(Papers.file(FILE), expected);
        }

        assertThat(Papers.read(FILE)).isEqualTo(expected.toString());
    }

    private static List<MetricName> metrics(Path folder) throws IOException {
        StringDeserializer text = new StringDeserializer();
        try (Broker broker = TestBroker.start(folder, "num.partitions=1");
                var producer = new Clients(TestBroker.addressOf(broker)).producer();
                var consumer = new Clients(TestBroker.addressOf(broker)).consumer("group.id", "billing");
                var worker = new MiniKafkaShareConsumer<>(
                        Map.of("bootstrap.servers", TestBroker.addressOf(broker), "group.id", "mailers"), text, text);
                Listener listener = Listener.<String, String>forGroup(
                                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "group.id", "shipping"),
                                "orders")
                        .deserializers(text, text)
                        .start(record -> {})) {
            producer.send(new ProducerRecord<>("orders", "coffee")).join();
            consumer.subscribe(List.of("orders"));
            assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);

            List<MetricName> names = new ArrayList<>(producer.metrics().keySet());
            names.addAll(consumer.metrics().keySet());
            names.addAll(worker.metrics().keySet());
            listener.metrics().keySet().stream()
                    .filter(name -> name.group().contains("listener"))
                    .forEach(names::add);
            names.sort(Comparator.comparing(MetricName::name));
            return names;
        }
    }
}
