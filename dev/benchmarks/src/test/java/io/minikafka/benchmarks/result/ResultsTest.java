package io.minikafka.benchmarks.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResultsTest {
    @TempDir
    private Path folder;

    @Test
    void aBenchmarkThatRunsAgainReplacesItsOwnFiguresAndKeepsTheOthers() throws IOException {
        Path file = folder.resolve("docs/benchmarks.json");
        Results results = Results.load(file);
        results.put("produce", entry(1.5, 0.5));
        results.put("consume", entry(2, 1));

        Results again = Results.load(file);
        again.put("produce", entry(3, 1));

        assertThat(Results.load(file).entries()).isEqualTo(Map.of("produce", entry(3, 1), "consume", entry(2, 1)));
    }

    @Test
    void aNewRunKeepsNothingOfTheOldOne() throws IOException {
        Path file = folder.resolve("benchmarks.json");
        Results.empty(file).put("produce", entry(1, 1));

        Results.empty(file).put("consume", entry(2, 1));

        assertThat(Results.load(file).entries()).containsOnlyKeys("consume");
    }

    @Test
    void aSingleBenchmarkReplacesFiguresOfTheRunOnlyUnderItsConditions() throws IOException {
        Results results = Results.empty(folder.resolve("benchmarks.json"));
        assertThat(results.refusal("produce", at("a", "any", 3))).isPresent();
        results.put("produce", at("a", "any", 3));

        assertThat(results.refusal("produce", at("a", "any", 3))).isEmpty();
        assertThat(results.refusal("produce", at("b", "any", 3))).isPresent();
        assertThat(results.refusal("produce", at("a", "other", 3))).isPresent();
        assertThat(results.refusal("produce", at("a", "any", 1))).isPresent();
    }

    @Test
    void aBenchmarkThatTheRunLacksMayHaveALaterCommitButNoOtherProcessorsOrFewerRuns() throws IOException {
        Results results = Results.empty(folder.resolve("benchmarks.json"));
        results.put("produce", at("a", "any", 3));

        assertThat(results.refusal("new", at("b", "other", 3))).isPresent();
        assertThat(results.refusal("new", at("b", "any", 1))).isPresent();
        assertThat(results.refusal("new", at("b", "any", 3))).isEmpty();
        results.put("new", at("b", "any", 3));
        assertThat(results.refusal("new", at("c", "any", 3))).isEmpty();
    }

    @Test
    void benchmarksWithDifferentNumbersOfRunsBelongToOneRunButNoneLosesRuns() throws IOException {
        Results results = Results.empty(folder.resolve("benchmarks.json"));
        results.put("warm", at("a", "any", 5));
        results.put("cold", at("a", "any", 3));

        assertThat(results.refusal("cold", at("a", "any", 3))).isEmpty();
        assertThat(results.refusal("warm", at("a", "any", 3))).contains("its figures have 5 runs");
    }

    @Test
    void figuresOfAnotherWarmUpAreNotMixedIn() throws IOException {
        Results results = Results.empty(folder.resolve("benchmarks.json"));
        Results.Entry run = at("a", "any", 3);
        results.put("produce", run);

        assertThat(results.refusal(
                        "new", new Results.Entry("2026-11-27", 3, 3, "another rule", run.machine(), List.of())))
                .hasValueSatisfying(reason -> assertThat(reason).contains("another warm-up"));
    }

    private static Results.Entry at(String commit, String cpu, int runs) {
        return new Results.Entry("2026-11-27", runs, 3, "a rule", Map.of("Mini Kafka", commit, "CPU", cpu), List.of());
    }

    private static Results.Entry entry(double ours, double kafka) {
        Metric metric = Metric.higher("any", "records/s", "records/s", new Goal(2, 0.1));
        return new Results.Entry(
                "2026-11-27",
                5,
                10,
                "a rule",
                Map.of("CPU", "2 x any"),
                List.of(new Measurement(metric, List.of(ours), Map.of("Apache Kafka", List.of(kafka)))));
    }
}
