package io.minikafka.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RebalanceStepsTest {
    private static DescribeGroups.Rebalance step(long timeMs, int epoch, DescribeGroups.Move... moves) {
        return new DescribeGroups.Rebalance(timeMs, epoch, "joined", Optional.of("b"), "b joined", List.of(moves));
    }

    @Test
    void aHandoverAcrossEpochsIsOneRebalanceAndItsRepetitionAnother() {
        TopicPartition partition = new TopicPartition("t", 0);
        Optional<String> nobody = Optional.empty();
        Optional<String> owner = Optional.of("b");
        DescribeGroups.Move given = new DescribeGroups.Move(partition, owner, nobody, owner, nobody);
        DescribeGroups.Move taken = new DescribeGroups.Move(partition, nobody, owner, nobody, owner);

        assertThat(RebalanceSteps.merged(
                        List.of(step(10, 1, given), step(20, 2, taken), step(30, 3, given), step(40, 4, taken))))
                .extracting(rebalance -> rebalance.epoch)
                .containsExactly(2, 4);
    }

    @Test
    void theStepsOfOneEpochAreOneRebalance() {
        assertThat(RebalanceSteps.merged(List.of(step(10, 1), step(20, 2), step(30, 2))))
                .extracting(rebalance -> rebalance.timeMs)
                .containsExactly(10L, 30L);
    }
}
