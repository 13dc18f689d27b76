package io.minikafka.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WarmUpTest {
    private static final Duration RUN = Duration.ofSeconds(3);

    private final WarmUp warmUp = new WarmUp(
            List.of(
                    Metric.higher("any", "records/s", "records/s", Goal.NONE),
                    Metric.lower("any", "broker CPU", "s/M", Goal.NONE),
                    Metric.lower("any", "p99.9", "µs", Goal.NONE)),
            RUN);

    @Test
    void itEndsWhenThreeSuccessiveRunsAgree() {
        assertThat(runsUntilOver(RUN, 300, 400, 500, 600, 700, 1000, 1101, 1050, 1100, 1100))
                .isEqualTo(9);
        assertThat(warmUp.unsettled()).isEmpty();
    }

    @Test
    void theFirstShortRunsDoNotEndIt() {
        assertThat(runsUntilOver(RUN, 337, 328, 330, 654, 1400, 1410, 1420, 1430))
                .isEqualTo(7);
    }

    @Test
    void longRunsStillHaveToBeThree() {
        assertThat(runsUntilOver(Duration.ofMinutes(5), 41, 100, 133, 135)).isEqualTo(3);
        assertThat(warmUp.unsettled()).containsExactly("records/s");
    }

    @Test
    void aSteadyRateDoesNotEndItWhileTheCpuTimeChanges() {
        for (int run = 1; run <= 40; run++) {
            assertThat(warmUp.isOver()).isFalse();
            warmUp.add(Map.of("records/s", 100.0, "broker CPU", 1.0 + run % 2), RUN);
        }

        assertThat(warmUp.isOver()).isTrue();
        assertThat(warmUp.unsettled()).containsExactly("broker CPU");
    }

    private int runsUntilOver(Duration each, double... rates) {
        int runs = 0;
        while (!warmUp.isOver()) {
            warmUp.add(Map.of("records/s", rates[runs], "p99.9", 1000.0 * runs), each);
            runs++;
        }
        return runs;
    }
}
