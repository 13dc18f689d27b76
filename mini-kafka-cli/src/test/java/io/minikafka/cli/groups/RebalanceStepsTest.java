package io.minikafka.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RebalanceStepsTest {
    private static DescribeGroups.Rebalance step(long timeMs, int epoch) {
        return new DescribeGroups.Rebalance(timeMs, epoch, "joined", Optional.of("b"), "b joined", List.of());
    }

    @Test
    void theStepsOfOneEpochAreOneRebalance() {
        assertThat(RebalanceSteps.merged(List.of(step(10, 1), step(20, 2), step(30, 2))))
                .extracting(rebalance -> rebalance.timeMs)
                .containsExactly(10L, 30L);
    }
}
