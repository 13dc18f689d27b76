package io.minikafka.benchmarks.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MeasurementTest {
    private static final Metric THROUGHPUT = Metric.higher("produce", "records/s", "records/s", Goal.factor(2));
    private static final Metric CPU = Metric.lower("produce", "CPU", "s/M", Goal.factor(2));

    @Test
    void theFactorIsTheMedianOverThePairsOfRuns() {
        Measurement measured = new Measurement(THROUGHPUT, List.of(10.0, 30.0, 20.0), kafka(1.0, 20.0, 16.0));

        assertThat(measured.factor()).isEqualTo(1.5);
        assertThat(new Measurement(THROUGHPUT, List.of(10.0, 30.0), kafka(10.0, 10.0)).factor())
                .isEqualTo(2);
    }

    @Test
    void lessIsBetterWhereTheMetricSaysSo() {
        assertThat(new Measurement(CPU, List.of(2.0), kafka(5.0)).factor()).isEqualTo(2.5);
        assertThat(new Measurement(THROUGHPUT, List.of(2.0), kafka(5.0)).factor())
                .isCloseTo(0.4, within(1e-9));
    }

    @Test
    void aGoalIsReachedAtTheFactorAndNotBelow() {
        assertThat(new Measurement(THROUGHPUT, List.of(20.0), kafka(10.0)).reached())
                .isTrue();
        assertThat(new Measurement(THROUGHPUT, List.of(19.9), kafka(10.0)).reached())
                .isFalse();
        assertThat(new Measurement(CPU, List.of(5.1), kafka(10.0)).reached()).isFalse();
    }

    @Test
    void aLimitIsForOurMedianAlone() {
        Metric atMost = Metric.lower("start", "cold", "s", Goal.limit(1));
        Metric atLeast = Metric.higher("partitions", "kept", "ratio", Goal.limit(0.7));

        assertThat(new Measurement(atMost, List.of(0.5, 1.0, 9.0), Map.of()).reached())
                .isTrue();
        assertThat(new Measurement(atMost, List.of(0.5, 1.1, 9.0), Map.of()).reached())
                .isFalse();
        assertThat(new Measurement(atLeast, List.of(0.7), kafka(0.1)).reached()).isTrue();
        assertThat(new Measurement(atLeast, List.of(0.69), kafka(0.1)).reached())
                .isFalse();
    }

    @Test
    void whatWasNotMeasuredIsNoFactorAndReachesNone() {
        Measurement alone = new Measurement(THROUGHPUT, List.of(20.0), Map.of());

        assertThat(alone.factor()).isNaN();
        assertThat(alone.reached()).isFalse();
        assertThat(Spread.of(List.of())).isEqualTo(new Spread(Double.NaN, Double.NaN, Double.NaN));
    }

    @Test
    void runsWithoutTheirPairAreRefused() {
        assertThatThrownBy(() -> new Measurement(THROUGHPUT, List.of(1.0, 2.0), kafka(1.0)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("2 times for us")
                .hasMessageContaining("1 times for Apache Kafka");
    }

    @Test
    void theFactorIsThatAgainstTheBestPeer() {
        Measurement measured = new Measurement(CPU, List.of(2.0), Map.of("NATS", List.of(8.0), "Redis", List.of(3.0)));

        assertThat(measured.factor()).isEqualTo(1.5);
        assertThat(measured.reached()).isFalse();
    }

    private static Map<String, List<Double>> kafka(Double... values) {
        return Map.of("Apache Kafka", List.of(values));
    }

    @Test
    void aGoalCanNameItsPeer() {
        Metric metric = Metric.lower("any", "p50", "µs", Goal.factor(1).against("slow"));
        Measurement measured =
                new Measurement(metric, List.of(2.0), Map.of("quick", List.of(1.0), "slow", List.of(4.0)));

        assertThat(measured.factor()).isEqualTo(0.5);
        assertThat(measured.factorForGoal()).isEqualTo(2);
        assertThat(measured.reached()).isTrue();
        assertThat(new Measurement(metric, List.of(2.0), kafka(4.0)).reached()).isFalse();
    }
}
