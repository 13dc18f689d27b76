package io.minikafka.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Benchmarks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportTest {
    @TempDir
    private Path folder;

    @Test
    void thePageHasTheFiguresAndTheTerminalTheGoals() throws IOException {
        Path docs = folder.resolve("docs");
        Path readme = Files.writeString(
                folder.resolve("README.md"),
                "<!-- figures of docs/reference/benchmarks.md: begin -->\n<!-- figures of docs/reference/benchmarks.md: end -->\n");
        Results results = Results.empty(docs.resolve("benchmarks.json"));
        results.put(
                "send-to-receipt",
                entry("aaa", "p50 after 10 s", Map.of("Redis", List.of(100.0), "NATS", List.of(300.0))));
        results.put("latency-e2e", entry("bbb", "p50", Map.of("Apache Kafka", List.of(400.0))));

        Report.write(docs, results);

        assertThat(docs.resolve("reference/benchmarks.md"))
                .content(UTF_8)
                .contains("`./mini-kafka bench` on 2026-11-27, in 3 runs of 3 s.")
                .containsOnlyOnce("with a different build of Mini Kafka")
                .contains("| `send-to-receipt` | Mini Kafka | NATS | Redis | factor |\n")
                .contains("| p50 after 10 s, µs | 200 | 300 | 100 | 0.5 x |\n")
                .contains("were not measured: kafka-keyed-200, kafka-keyed-synced,")
                .containsSubsequence(
                        "benchmarks.svg",
                        "## Warm brokers",
                        "`latency-e2e`",
                        "## New processes",
                        "`send-to-receipt`",
                        "## Method")
                .doesNotContain("reached", "**RabbitMQ**");
        assertThat(Verdicts.of(results))
                .containsSubsequence(
                        "commit aaa",
                        "p50 after 10 s, µs: 200, NATS 300, Redis 100; factor: 0.5 x; goal for the medians: 1 x as good, not reached",
                        "commit bbb",
                        "p50, µs: 200, Apache Kafka 400; factor: 2 x; goal for the medians: 1 x as good, reached");
        assertThat(readme).content(UTF_8).contains("own clients, µs | 200 | 400 |");
        assertThat(docs.resolve("images/benchmarks.svg"))
                .content(UTF_8)
                .contains(">Apache Kafka: 400<", ">Redis: 100<");
    }

    @Test
    void eachBenchmarkOfTheSetHasAHeadingAndAMethod() throws IOException {
        Properties sections = Page.properties("sections.properties");

        for (Benchmark benchmark : Benchmarks.set()) {
            assertThat(sections).containsKeys(benchmark.name() + ".title", benchmark.name() + ".method");
        }
    }

    @Test
    void eachHeadlineIsAMetricOfTheSet() {
        assertThat(Headline.ALL)
                .allSatisfy(headline -> assertThat(Benchmarks.set())
                        .filteredOn(benchmark -> benchmark.name().equals(headline.benchmark()))
                        .flatExtracting(Benchmark::metrics)
                        .extracting(Metric::name)
                        .contains(headline.metric()));
    }

    private static Results.Entry entry(String commit, String figure, Map<String, List<Double>> peers) {
        Measurement measured =
                new Measurement(Metric.lower("any", figure, "µs", Goal.factor(1)), List.of(200.0), peers);
        return new Results.Entry("2026-11-27", 3, 3, Map.of("Mini Kafka", commit), List.of(measured));
    }
}
