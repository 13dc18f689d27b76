package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.consumer.ConsumerRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScheduleTest {
    private static final int HANDLERS = 2;
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private Schedule<String, String> schedule = new Schedule<>(HANDLERS, Schedule.Admission.GROWING);
    private long nowNanos = -SECOND;

    @Test
    void aRetryBlocksOnlyItsKeyUntilItIsDue() {
        add("a", "a", "b");

        fail(take(1, 0L), Duration.ofSeconds(3));
        finish(take(1, 2L));

        assertThat(schedule.nanosToNext(nowNanos)).isEqualTo(3 * SECOND);
        nowNanos += 3 * SECOND;
        finish(take(1, 0L));
        take(1, 1L);
    }

    @Test
    void retriesWithoutABackoffTakeTurnsWithOtherTasks() {
        add("a", "b", "c");

        fail(take(1, 0L), Duration.ZERO);
        fail(take(1, 0L), Duration.ZERO);
        finish(take(1, 1L));
        fail(take(1, 0L), Duration.ZERO);
        take(1, 2L);
    }

    @Test
    void untilTheNextSuccessOnlyOneTaskASecondIsRetriedBesideOneForEachHandler() {
        add("a", "b", "c", "d", "e");
        fail(take(1, 0L), Duration.ofSeconds(30));
        fail(take(1, 1L), Duration.ofSeconds(30));
        fail(take(1, 2L), Duration.ZERO);
        fail(take(1, 3L), Duration.ZERO);
        List<Task<String, String>> last = take(1, 4L);

        assertThat(schedule.nanosToNext(nowNanos)).isEqualTo(SECOND);
        nowNanos += SECOND;
        take(1, 2L);
        assertThat(schedule.nanosToNext(nowNanos)).isEqualTo(SECOND);
        finish(last);

        take(1, 3L);
    }

    @Test
    void ifRecordsAreGivenUpNeitherTimeNorASuccessAdmitsMoreRetriesThanThereAreHandlers() {
        schedule = new Schedule<>(HANDLERS, Schedule.Admission.STRICT);
        add("a", "b", "c", "d");
        fail(take(1, 0L), Duration.ofSeconds(20));
        fail(take(1, 1L), Duration.ofSeconds(30));
        fail(take(1, 2L), Duration.ZERO);

        finish(take(1, 3L));

        assertThat(schedule.nanosToNext(nowNanos)).isEqualTo(20 * SECOND);
        nowNanos += 20 * SECOND;
        finish(take(1, 0L));
        take(1, 2L);
    }

    @Test
    void aBatchHasTheOldestTasksAndNoKeyOfAnotherBatch() {
        add("a", "b", "a", "a", "c", "b", "c");

        List<Task<String, String>> first = take(3, 0L, 1L, 2L);
        take(3, 4L, 6L);
        assertThat(schedule.nanosToNext(nowNanos)).isEqualTo(Schedule.NEVER);
        finish(first);

        take(3, 3L, 5L);
    }

    @Test
    void theTasksOfAFailedBatchRunAloneAndInOrder() {
        add("a", "a", "b", "a", "b");

        schedule.end(take(3, 0L, 1L, 2L), Task.Outcome.SPLIT, nowNanos);

        finish(take(3, 0L));
        finish(take(3, 1L));
        finish(take(3, 2L));
        take(3, 3L, 4L);
    }

    private void add(String... keys) {
        for (int offset = 0; offset < keys.length; offset++) {
            Task<String, String> task =
                    new Task<>(new ConsumerRecord<>("orders", 0, offset, keys[offset], ""), keys[offset], null, null);
            task.sequence = offset;
            schedule.add(task);
        }
    }

    private List<Task<String, String>> take(int maxTasks, Long... expected) {
        assertThat(schedule.nanosToNext(nowNanos)).isNotPositive();
        List<Task<String, String>> batch = schedule.take(maxTasks, nowNanos);
        assertThat(batch).extracting(task -> task.record.offset()).containsExactly(expected);
        return batch;
    }

    private void fail(List<Task<String, String>> batch, Duration backoff) {
        assertThat(new Retries(9, backoff, failure -> true).follow(batch.get(0), new Exception()))
                .isTrue();
        schedule.end(batch, Task.Outcome.RETRY, nowNanos);
    }

    private void finish(List<Task<String, String>> batch) {
        schedule.end(batch, Task.Outcome.HANDLED, nowNanos);
    }
}
