package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BufferTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int HANDLERS = 10;

    private final Buffer<Object, String> buffer = new Buffer<>(HANDLERS, 1, 100, 1000, Schedule.Admission.GROWING);

    @Test
    void aHandlerOfALostPartitionBlocksItsKeyAndDoesNotFinishTheNextDelivery() {
        add(7, "a");
        add(9, "a");
        Turn<Object, String> lost = begin();

        buffer.drop(task -> true);
        add(7, "a");
        assertThat(busyHandlers()).isEqualTo(1);
        finish(lost);

        assertThat(buffer.unfinishedOffsets(PARTITION)).containsExactly(7);
        assertThat(begin().tasks.get(0).record.offset()).isEqualTo(7);
    }

    @Test
    void aDrainRunsOnlyTheRecordsThatWereOvertaken() {
        add(0, "a");
        add(3, "a");
        add(5, "b");
        add(8, "c");
        List<Turn<Object, String>> running = List.of(begin(), begin());

        Drain drain = Drain.begin(buffer, task -> true, Duration.ofDays(1));
        running.forEach(this::finish);
        finish(begin());

        assertThat(drain.isOver()).isTrue();
        assertThat(buffer.unfinishedOffsets(PARTITION)).containsExactly(8);
    }

    @Test
    void aTaskThatIsCancelledInTheExecutorsQueueDoesNotBegin() {
        add(0, "a");
        Turn<Object, String> queued = buffer.take().orElseThrow();

        assertThat(Drain.begin(buffer, task -> true, Duration.ofDays(1)).isOver())
                .isTrue();

        assertThat(buffer.begin(queued)).isEmpty();
    }

    @Test
    void stuckPartitionsLeaveRoomForTheOthersAndForNewOnes() {
        assertThat(fill(0, 1)).isEqualTo(90);
        assertThat(fill(1, 2)).isEqualTo(10);

        buffer.drop(task -> true);

        assertThat(IntStream.range(0, 5).map(partition -> fill(partition, 5))).containsExactly(50, 10, 10, 10, 10);
    }

    @Test
    void aRefillIsDueWhenThePartitionHasDrainedFarEnough() {
        add(0, "a");
        add(1, "a");
        buffer.refillAt(PARTITION, 0);

        finish(begin());
        assertThat(buffer.takeRefill()).isFalse();
        finish(begin());

        assertThat(buffer.takeRefill()).isTrue();
        assertThat(buffer.takeRefill()).isFalse();
    }

    /** Returns how many records the partition could take. */
    private int fill(int partition, int partitions) {
        int room = buffer.room(partitions).of(new TopicPartition("orders", partition));
        IntStream.range(0, room).forEach(offset -> add(partition, offset, "a"));
        return room;
    }

    private void add(long offset, String key) {
        add(0, offset, key);
    }

    private void add(int partition, long offset, String key) {
        buffer.add(
                List.of(new Task<>(new ConsumerRecord<>("orders", partition, offset, key, "value"), key, null, null)));
    }

    private Turn<Object, String> begin() {
        Turn<Object, String> turn = buffer.take().orElseThrow();
        assertThat(buffer.begin(turn)).isEqualTo(turn.tasks);
        return turn;
    }

    private void finish(Turn<Object, String> turn) {
        buffer.end(turn, turn.tasks, Task.Outcome.HANDLED);
    }

    private int busyHandlers() {
        return HANDLERS - buffer.demand();
    }
}
