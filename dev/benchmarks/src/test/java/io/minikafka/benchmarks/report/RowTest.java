package io.minikafka.benchmarks.report;

import static io.minikafka.benchmarks.result.Measurement.EXECUTABLE;
import static io.minikafka.benchmarks.result.Measurement.OURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RowTest {
    private static final Metric LATENCY = Metric.lower("any", "p50", "µs", Goal.NONE);
    private static final List<Double> OUR_RUNS = List.of(250.0, 330.0, 300.0);

    private static Row beside(String system, Double... runs) {
        return new Row(new Measurement(LATENCY, OUR_RUNS, Map.of(system, List.of(runs))));
    }

    @Test
    void aFactorNeedsTheSameWinnerInEveryPair() {
        assertThat(beside("Kafka", 900.0, 320.0, 950.0).factor()).isEqualTo("undecided");
        assertThat(beside("Kafka", 250.0, 110.0, 100.0).factor()).isEqualTo("undecided");
        assertThat(beside("Kafka", 750.0, 990.0, 331.0).factor()).isEqualTo("3 x");
        assertThat(beside("Kafka", 125.0, 165.0, 240.0).factor()).isEqualTo("0.5 x");
    }

    @Test
    void rangesMayOverlapOnlyIfThereAreFivePairs() {
        List<Double> ours = List.of(100.0, 300.0, 200.0, 500.0, 400.0);
        List<Double> kafka = ours.stream().map(run -> run * 1.1).toList();

        assertThat(new Row(new Measurement(LATENCY, ours, Map.of("Kafka", kafka))).factor())
                .isEqualTo("1.1 x");
        assertThat(new Row(new Measurement(LATENCY, ours.subList(0, 4), Map.of("Kafka", kafka.subList(0, 4)))).factor())
                .isEqualTo("undecided");
    }

    @Test
    void aRowHasNoFactorAndNoVerdictIfEitherSystemHasNotSettled() {
        for (String system : List.of(OURS, "Kafka")) {
            Measurement measured = new Measurement(
                    LATENCY.with(Goal.factor(2)),
                    OUR_RUNS,
                    Map.of("Kafka", List.of(900.0, 900.0, 900.0)),
                    List.of(system));

            assertThat(new Row(measured).factor()).isEmpty();
            assertThat(Verdicts.line(measured)).contains("not settled").doesNotContain(" x", "reached");
        }
    }

    @Test
    void theExecutableIsShownButHasNoFactor() {
        Row row = beside(EXECUTABLE, 10.0, 10.0, 10.0);

        assertThat(row.cell(EXECUTABLE)).isEqualTo("10");
        assertThat(row.factor()).isEmpty();
        assertThat(Verdicts.line(row.measurement())).endsWith("native: 30 x as good as Java");
    }

    @Test
    void longTimesAreInMilliseconds() {
        Row row = beside("Kafka", 576_000.0, 500_000.0, 600_000.0);

        assertThat(row.label()).isEqualTo("p50, ms");
        assertThat(row.cell(OURS)).isEqualTo("0.3 (0.25 to 0.33)");
        assertThat(row.cell("Kafka")).isEqualTo("580 (500 to 600)");
    }

    @Test
    void aSystemThatHasNotSettledIsMarked() {
        Row row = new Row(new Measurement(LATENCY, OUR_RUNS, Map.of("Kafka", OUR_RUNS), List.of("Kafka")));

        assertThat(row.cell("Kafka")).isEqualTo("300 (250 to 330) †");
        assertThat(row.cell(OURS)).isEqualTo("300 (250 to 330)");
    }
}
