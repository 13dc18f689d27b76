package io.minikafka.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportTest {
    @TempDir
    private Path folder;

    @Test
    void thePageNamesItsCommitWhatWasAddedLaterAndWhatIsMissing() throws IOException {
        Path docs = folder.resolve("docs");
        Path readme = Files.writeString(
                folder.resolve("README.md"),
                "<!-- figures of docs/reference/benchmarks.md: begin -->\n<!-- figures of docs/reference/benchmarks.md: end -->\n");
        Results results = Results.empty(docs.resolve("benchmarks.json"));
        results.put(
                "send-to-receipt",
                entry("aaa", "p50 after 10 s", Map.of("Redis", List.of(100.0), "NATS", List.of(300.0))));
        results.put("kafka-tools", entry("bbb", "broker CPU to consume", Map.of("Apache Kafka", List.of(400.0))));

        Report.write(docs, results);

        assertThat(docs.resolve("benchmarks.md"))
                .content(UTF_8)
                .contains("one run of `./mini-kafka bench`: Mini Kafka aaa; 3 counted runs")
                .containsOnlyOnce("**Added after the run above:** Mini Kafka bbb;")
                .contains("| figure | Mini Kafka | NATS | Redis | factor | goal |")
                .contains("| p50 after 10 s, µs | 200 | 300 | 100 | 0.50 x | 1.00 x: **not reached** |")
                .contains("**Not measured in this run:** kafka-tools-cluster,");
        assertThat(readme)
                .content(UTF_8)
                .containsSubsequence("| Kafka's | 200 | 400 |", "| each one's own | 200 | NATS 300, Redis 100 |");
    }

    private static Results.Entry entry(String commit, String figure, Map<String, List<Double>> peers) {
        Measurement measured =
                new Measurement(Metric.lower("any", figure, "µs", Goal.factor(1)), List.of(200.0), peers);
        return new Results.Entry("2026-11-27", 3, 3, Map.of("Mini Kafka", commit), List.of(measured));
    }
}
