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
import java.util.ArrayList;
import java.util.HashMap;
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
        results.put("queue-drain", entry("bbb", "records/s", Map.of("Apache Kafka", List.of(400.0))));

        Report.write(docs, results);

        assertThat(docs.resolve("reference/benchmarks.md"))
                .content(UTF_8)
                .contains("`./mini-kafka bench` on 2026-11-27, in runs of 3 s.", "The stored rule.")
                .containsOnlyOnce(
                        "`queue-drain` was measured on 2026-11-27, in runs of 3 s, with a different build of Mini Kafka")
                .contains("| `send-to-receipt`, 3 runs | Mini Kafka | NATS | Redis | factor |\n")
                .contains("| p50 after 10 s, µs | 200 | 300 | 100 | 0.5 x |\n")
                .contains("have no figures yet: local-disk, cloud-disk,")
                .containsSubsequence(
                        "benchmarks.svg",
                        "## Warm brokers",
                        "`queue-drain`",
                        "## New processes",
                        "`send-to-receipt`",
                        "## Method")
                .doesNotContain("reached", "**RabbitMQ**");
        assertThat(Verdicts.of(results))
                .containsSubsequence(
                        "commit aaa",
                        "p50 after 10 s, µs: 200, NATS 300, Redis 100; factor: 0.5 x; goal: 1 x as good, not reached",
                        "commit bbb",
                        "records/s, µs: 200, Apache Kafka 400; factor: 2 x; goal: 1 x as good, reached");
        assertThat(readme).content(UTF_8).contains("clients, µs | 200 | 400 |", "µs | 200 | Redis: 100 |");
        assertThat(docs.resolve("images/benchmarks.svg"))
                .content(UTF_8)
                .contains(">Apache Kafka: 400<", ">Redis: 100<");
    }

    @Test
    void eachBenchmarkOfTheSetAndNoOtherHasAHeadingAndAMethod() throws IOException {
        Properties sections = Page.properties("sections.properties");

        assertThat(Report.sectionNames()).hasSameSizeAs(Benchmarks.set());
        for (Benchmark benchmark : Benchmarks.set()) {
            assertThat(sections).containsKeys(benchmark.name() + ".title", benchmark.name() + ".method");
        }
    }

    @Test
    void eachHeadlineIsAMetricOnThePage() throws IOException {
        List<String> sections = Report.sectionNames();

        assertThat(Headline.ALL)
                .allSatisfy(headline -> assertThat(Benchmarks.all())
                        .filteredOn(benchmark -> sections.contains(benchmark.name()))
                        .filteredOn(benchmark -> benchmark.name().equals(headline.benchmark()))
                        .flatExtracting(Benchmark::metrics)
                        .extracting(Metric::name)
                        .contains(headline.metric()));
    }

    @Test
    void thePublishedPageShowsTheStoredResults() throws IOException {
        Path published = Path.of("../../docs");
        Results results = Results.load(published.resolve("benchmarks.json"));

        assertThat(Report.sectionNames()).containsAll(results.entries().keySet());
        assertThat(pageOf(results)).isEqualTo(Files.readString(published.resolve("reference/benchmarks.md")));
    }

    @Test
    void thePageOfTheWholeSetIsShortAndTheReadmeHasEachKindOfLoad() throws IOException {
        Results results = wholeSet();

        assertThat(pageOf(results).split("\\s+")).hasSizeLessThan(2700);
        assertThat(ReadmeFigures.table(results))
                .contains(
                        "cloud volume, ms | 1.5 | 3 | 3 |",
                        "Writing, each with its own",
                        "queue",
                        "replay",
                        "Startup",
                        "memory",
                        "Redis: ")
                .doesNotContain("†");
    }

    /** Each system has a range in each row, so that the page is as long as it can be. */
    private Results wholeSet() throws IOException {
        Results results = Results.empty(folder.resolve("benchmarks.json"));
        Map<String, String> machine = Results.load(Path.of("../../docs/benchmarks.json"))
                .first()
                .orElseThrow()
                .machine();
        for (Benchmark benchmark : Benchmarks.set()) {
            List<Measurement> measurements = new ArrayList<>();
            for (Metric metric : benchmark.metrics()) {
                List<Double> runs = metric.unit().equals("records/s") ? List.of(1e5, 2e5) : List.of(1.0, 2.0);
                Map<String, List<Double>> peers = new HashMap<>();
                benchmark
                        .peers()
                        .forEach(peer -> peers.put(
                                peer.name(), runs.stream().map(run -> 2 * run).toList()));
                measurements.add(new Measurement(metric, runs, peers));
            }
            results.put(
                    benchmark.name(), new Results.Entry("2026-11-27", 2, 6, "word ".repeat(80), machine, measurements));
        }
        return results;
    }

    private String pageOf(Results results) throws IOException {
        Files.copy(Path.of("../../README.md"), folder.resolve("README.md"));
        Report.write(folder.resolve("docs"), results);
        return Files.readString(folder.resolve("docs/reference/benchmarks.md"));
    }

    private static Results.Entry entry(String commit, String figure, Map<String, List<Double>> peers) {
        Measurement measured =
                new Measurement(Metric.lower("any", figure, "µs", Goal.factor(1)), List.of(200.0), peers);
        return new Results.Entry(
                "2026-11-27", 3, 3, "The stored rule.", Map.of("Mini Kafka", commit), List.of(measured));
    }
}
