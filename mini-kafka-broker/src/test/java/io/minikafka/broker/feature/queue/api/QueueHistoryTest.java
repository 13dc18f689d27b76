package io.minikafka.broker.feature.queue.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metrics.History;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeHistory;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class QueueHistoryTest {

    private final QueueHistory history = new QueueHistory();

    @Test
    void aPointHasALimitedNumberOfQueues() {
        assertThat(history.next(
                        IntStream.range(0, 1000).mapToObj(i -> queue("q" + i)).toList()))
                .hasSize(History.MAX_GROUPS);
    }

    @Test
    void aQueueHasTheSumsOfItsPartitionsSinceThePointBefore() {
        assertThat(next(progress(10, 50, 40), progress(0, 5, 5))).containsExactly(45L, 0L, 0L);
        assertThat(next(progress(10, 60, 30), progress(5, 7, 2))).containsExactly(32L, 12L, 25L);
        assertThat(next(progress(0, 60, 60), progress(5, 7, 2), progress(0, 900, 900)))
                .as("a reset, and a partition that the queue did not read before")
                .containsExactly(962L, 0L, 0L);
    }

    @Test
    void aLeaderThatDidNotAnswerCausesNoPeak() {
        next(progress(10, 1000, 990));

        assertThat(next(progress(10, 12, 2))).containsExactly(2L, 0L, 0L);
        assertThat(next(progress(11, 1003, 992))).containsExactly(992L, 3L, 1L);
    }

    @Test
    void aTopicThatIsCreatedAgainIsCountedFromItsNewOffsets() {
        next(progress(10, 1000, 990));
        next(progress(0, 2, 2));

        assertThat(next(progress(1, 5, 4))).containsExactly(4L, 3L, 1L);
    }

    /** Adds a point with one queue, and returns its lag, added and finished records. */
    private List<Long> next(DescribeQueues.Progress... partitions) {
        DescribeHistory.Queue queue =
                history.next(List.of(queue("mailers", partitions))).get(0);
        return List.of(queue.lag, queue.added, queue.finished);
    }

    private static DescribeQueues.Progress progress(long start, long end, long lag) {
        return new DescribeQueues.Progress(start, end, lag, OptionalLong.empty());
    }

    private static DescribeQueues.Group queue(String id, DescribeQueues.Progress... progress) {
        List<DescribeQueues.Partition> partitions = IntStream.range(0, progress.length)
                .mapToObj(i -> new DescribeQueues.Partition(
                        new TopicPartition("jobs", i), progress[i], Map.of(), List.of(), Optional.empty()))
                .toList();
        return new DescribeQueues.Group(id, "empty", List.of(), partitions, Optional.empty());
    }
}
