package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets Prometheus' own engine evaluate the alerts and the dashboard. It takes a sample each minute, in simulated time. */
@Tag("foreign")
final class PrometheusQueriesTest extends RunningBroker {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path CONFIG = Path.of("..", "config").toAbsolutePath();

    @TempDir
    private Path cases;

    @Test
    void aConsumerThatBeganAtTheEndOfAQuietTopicRaisesNoAlert() throws Exception {
        admin.createTopic("quiet", 1);
        try (MiniKafkaProducer<String, String> producer = clients.producer()) {
            producer.send(new ProducerRecord<>("quiet", 0, System.currentTimeMillis() - 3_600_000, "k", "v"))
                    .join();
        }
        List<Map<String, String>> series = new ArrayList<>();
        try (MiniKafkaConsumer<String, String> tailer =
                clients.consumer("group.id", "tailer", "auto.offset.reset", "latest", "enable.auto.commit", "false")) {
            tailer.subscribe(List.of("quiet"));
            Scrape scrape = await().pollInSameThread()
                    .until(
                            () -> {
                                tailer.poll(Duration.ofMillis(10));
                                return new Scrape(broker.metrics().scrape().join());
                            },
                            taken -> taken.has("minikafka_group_lag_seconds{group=\"tailer\",topic=\"quiet\"}"));
            for (String name : scrape.series()) {
                if (name.startsWith("minikafka_group")) {
                    series.add(series(name, scrape.value(name) + "+0x30"));
                }
            }
        }

        assertResult(series, "ALERTS", List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "Errors by method, minikafka_requests_total, error",
        "Rebalances by cause, minikafka_group_rebalances_total, cause"
    })
    void aPanelShowsTheEventsWithWhichASeriesBegins(String title, String metric, String label) throws Exception {
        JsonNode panel = JSON.readTree(CONFIG.resolve("grafana-dashboard.json").toFile()).findValues("panels").stream()
                .flatMap(JsonNode::valueStream)
                .filter(each -> each.path("title").asText().equals(title))
                .findFirst()
                .orElseThrow();
        String query = panel.findValue("expr")
                .asText()
                .replace("$__rate_interval", "4m")
                .replaceAll("\\$(job|group)", ".*");

        assertResult(
                List.of(
                        series("up{instance=\"watched\"}", "1+0x30"),
                        series(metric + "{instance=\"watched\"," + label + "=\"new\"}", "_x29 3 3"),
                        series(metric + "{instance=\"watched\"," + label + "=\"old\"}", "5+0x30"),
                        series("up{instance=\"added\"}", "_x29 1 1"),
                        series(metric + "{instance=\"added\"," + label + "=\"old\"}", "_x29 900 900")),
                "(" + query + ") > 0",
                List.of(Map.of("labels", "{" + label + "=\"new\"}", "value", 3)));
    }

    private static Map<String, String> series(String name, String values) {
        return Map.of("series", name, "values", values);
    }

    private void assertResult(List<Map<String, String>> series, String query, List<?> expected) throws Exception {
        Map<String, ?> test = Map.of(
                "interval",
                "1m",
                "input_series",
                series,
                "promql_expr_test",
                List.of(Map.of("expr", query, "eval_time", "30m", "exp_samples", expected)));
        Path file = cases.resolve("cases.json");
        JSON.writeValue(
                file.toFile(),
                Map.of("rule_files", List.of(CONFIG.resolve("alerts.yml").toString()), "tests", List.of(test)));

        Process promtool;
        try {
            promtool = new ProcessBuilder("promtool", "test", "rules", file.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            promtool = Prerequisite.missing("promtool is not installed");
        }

        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(said).isZero();
    }
}
