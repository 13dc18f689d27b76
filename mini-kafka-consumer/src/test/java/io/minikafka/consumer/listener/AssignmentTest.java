package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MockConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class AssignmentTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private final Buffer<String, String> buffer = new Buffer<>(2, 1, 100, 1000, Schedule.Admission.GROWING);
    private final List<Turn<String, String>> turns = new ArrayList<>();

    @Test
    void aSecondRevocationWaitsForItsHandlersOnlyUntilTheDeadlineOfTheFirst() {
        Assignment assignment = withRunningHandlers(400);
        await().until(() -> assignment.isReadyToRevoke(Set.of(FIRST)));

        assertThat(assignment.isReadyToRevoke(Set.of(FIRST, SECOND))).isTrue();
    }

    @Test
    void aSecondRevocationWaitsForItsHandlersToo() {
        Assignment assignment = withRunningHandlers(3_600_000);
        assertThat(assignment.isReadyToRevoke(Set.of(FIRST))).isFalse();

        assertThat(assignment.isReadyToRevoke(Set.of(FIRST, SECOND))).isFalse();
        buffer.end(turns.get(0), turns.get(0).tasks, Task.Outcome.HANDLED);
        assertThat(assignment.isReadyToRevoke(Set.of(FIRST, SECOND))).isFalse();
        buffer.end(turns.get(1), turns.get(1).tasks, Task.Outcome.HANDLED);

        assertThat(assignment.isReadyToRevoke(Set.of(FIRST, SECOND))).isTrue();
    }

    private Assignment withRunningHandlers(int maxPollIntervalMs) {
        MockConsumer<String, String> consumer = new MockConsumer<>("earliest");
        consumer.assign(List.of(FIRST, SECOND));
        Shutdown shutdown = new Shutdown(ListenerBuilder.Kind.GROUP, "billing", buffer, Duration.ZERO);
        Assignment assignment = new Assignment(
                consumer,
                buffer,
                new Commits(consumer, buffer, shutdown, Duration.ofDays(1)),
                new ListenerConfig(
                        Map.of("group.id", "billing", "max.poll.interval.ms", maxPollIntervalMs), 100, false));
        for (TopicPartition partition : List.of(FIRST, SECOND)) {
            assignment.own(new FakePartition(partition));
            var record = new ConsumerRecord<>("orders", partition.partition(), 0, "key", "value");
            buffer.add(List.of(new Task<>(record, partition, null, null)));
            Turn<String, String> turn = buffer.take().orElseThrow();
            buffer.begin(turn);
            turns.add(turn);
        }
        return assignment;
    }
}
