package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BufferTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int HANDLERS = 10;

    private final Buffer<Object, String> buffer = new Buffer<>(HANDLERS, 100, 1000);

    @Test
    void aHandlerOfALostPartitionBlocksItsKeyAndDoesNotFinishTheNextDelivery() {
        add(7, "a");
        add(9, "a");
        Task<Object, String> lost = begin();

        buffer.drop(task -> true);
        add(7, "a");
        assertThat(busyHandlers()).isEqualTo(1);
        buffer.end(lost, Task.Outcome.HANDLED);

        assertThat(buffer.firstUnfinished()).containsEntry(PARTITION, 7L);
        assertThat(begin().record.offset()).isEqualTo(7);
    }

    @Test
    void aDrainRunsOnlyTheRecordsThatWereOvertaken() {
        add(0, "a");
        add(3, "a");
        add(5, "b");
        add(8, "c");
        List<Task<Object, String>> running = List.of(begin(), begin());

        Drain drain = Drain.begin(buffer, task -> true, Duration.ofDays(1));
        running.forEach(task -> buffer.end(task, Task.Outcome.HANDLED));
        buffer.end(begin(), Task.Outcome.HANDLED);

        assertThat(drain.await(Duration.ZERO)).isTrue();
        assertThat(buffer.firstUnfinished()).containsEntry(PARTITION, 8L);
    }

    @Test
    void aTaskThatIsCancelledInTheExecutorsQueueDoesNotBegin() {
        add(0, "a");
        Task<Object, String> queued = buffer.take().orElseThrow();

        assertThat(Drain.begin(buffer, task -> true, Duration.ofDays(1)).await(Duration.ZERO))
                .isTrue();

        assertThat(buffer.begin(queued)).isFalse();
    }

    private void add(long offset, String key) {
        buffer.add(new Task<>(new ConsumerRecord<>("orders", 0, offset, key, "value"), key));
    }

    private Task<Object, String> begin() {
        Task<Object, String> task = buffer.take().orElseThrow();
        assertThat(buffer.begin(task)).isTrue();
        return task;
    }

    private int busyHandlers() {
        return HANDLERS - buffer.demand();
    }
}
