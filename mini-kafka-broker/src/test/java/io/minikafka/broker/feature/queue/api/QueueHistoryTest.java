package io.minikafka.broker.feature.queue.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.GroupObservation.Lag;
import io.minikafka.broker.metrics.SampleSource.Queue;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class QueueHistoryTest {

    private final QueueHistory history = new QueueHistory();
    private long timeMs;

    @Test
    void aLeaderThatDidNotAnswerLeavesTheCountsUnknownAndCausesNoPeak() {
        next(partition(0, 1000, 10, false));

        assertThat(next(partition(0, 12, 10, true)).lag().written()).isNaN();
        assertThat(next(partition(0, 1003, 11, false)).lag())
                .returns(3.0, Lag::written)
                .returns(1.0, Lag::read);
    }

    @Test
    void aPartitionThatStandsStillIsMarkedWithinAMinuteWhileAnotherMoves() {
        for (int i = 0; i < 10; i++) {
            assertThat(next(partition(0, 1000, i, false), partition(1, 1000, 7, false))
                            .trouble())
                    .isEmpty();
        }

        assertThat(next(partition(0, 1000, 10, false), partition(1, 1000, 7, false))
                        .trouble())
                .contains("not_moving");
        assertThat(next(partition(0, 1000, 11, false), partition(1, 1000, 8, false))
                        .trouble())
                .isEmpty();
    }

    @Test
    void aPartitionThatWaitsForATransactionIsBlockedWithinAMinute() {
        DescribeQueues.Partition waiting = new DescribeQueues.Partition(
                new TopicPartition("jobs", 0),
                new DescribeQueues.Progress(0, 14, 14, OptionalLong.empty()),
                Map.of(QueueCount.WAITING_TRANSACTION, 14L),
                List.of(),
                Optional.empty());
        for (int i = 0; i < 10; i++) {
            assertThat(next(waiting).trouble()).isEmpty();
        }

        assertThat(next(waiting).trouble()).contains("blocked");
    }

    private Queue next(DescribeQueues.Partition... partitions) {
        timeMs += 5_000;
        DescribeQueues.Group queue =
                new DescribeQueues.Group("mailers", "empty", List.of(), List.of(partitions), Optional.empty());
        return history.next(List.of(queue), timeMs).get(0);
    }

    private static DescribeQueues.Partition partition(int number, long end, long processed, boolean isUnknown) {
        return new DescribeQueues.Partition(
                new TopicPartition("jobs", number),
                new DescribeQueues.Progress(0, -1, end, end - processed, OptionalLong.empty(), isUnknown),
                Map.of(QueueCount.PROCESSED, processed, QueueCount.READY, end - processed),
                List.of(),
                Optional.empty());
    }
}
