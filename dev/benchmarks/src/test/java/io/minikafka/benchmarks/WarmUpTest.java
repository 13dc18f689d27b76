package io.minikafka.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WarmUpTest {
    private static final Duration RUN = Duration.ofSeconds(6);
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final Metric RATE = Metric.higher("any", "records/s", "records/s", Goal.NONE);
    private static final Metric CPU = Metric.lower("any", "broker CPU", "s/M", Goal.NONE);

    @Test
    void itEndsWhenTheCompilersAreNearlyIdleHoweverTheFiguresDiffer() {
        assertThat(runsUntilOver(LIMIT, 0.6, 0.3, 0.051, 0.05, 0.01)).isEqualTo(4);
    }

    @Test
    void theFirstRunDoesNotEndIt() {
        assertThat(runsUntilOver(LIMIT, 0, 0, 0)).isEqualTo(2);
    }

    @Test
    void noRunBeginsThatWouldExceedTheLimit() {
        assertThat(runsUntilOver(LIMIT, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5)).isEqualTo(6);
        assertThat(runsUntilOver(Duration.ZERO, 0.5)).isZero();
    }

    @Test
    void aFigureHasSettledIfTheCompilersWereQuietInMostMeasuredRuns() {
        assertThat(WarmUp.hasSettled(RATE, List.of(run(0.4, 0), run(0.1, 0), run(0.02, 0))))
                .isTrue();
        assertThat(WarmUp.hasSettled(RATE, List.of(run(0.4, 0), run(0.11, 0), run(0.02, 0))))
                .isFalse();
    }

    @Test
    void busyClientsDoNotHideTheCompilersInTheBrokersCpuTime() {
        List<Run> runs = List.of(run(0.03, 0.3));

        assertThat(WarmUp.isOver(List.of(run(0.5, 0.5), run(0.03, 0.3)), LIMIT)).isFalse();
        assertThat(WarmUp.hasSettled(RATE, runs)).isTrue();
        assertThat(WarmUp.hasSettled(CPU, runs)).isFalse();
        assertThat(WarmUp.hasSettled(CPU, List.of(run(0.03, 0.1)))).isTrue();
    }

    private static Run run(double share, double brokerShare) {
        return new Run(Map.of(), RUN, share, brokerShare);
    }

    private static int runsUntilOver(Duration limit, double... shares) {
        List<Run> runs = new ArrayList<>();
        while (!WarmUp.isOver(runs, limit)) {
            runs.add(new Run(Map.of("records/s", 1000.0 * runs.size()), RUN, shares[runs.size()], 0));
        }
        return runs.size();
    }
}
