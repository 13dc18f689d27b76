package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class FairExecutorTest {
    private static final int ROOM = 8;

    private final List<Runnable> queue = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private long nowNanos;
    private final FairExecutor<String> turns = new FairExecutor<>(
            task -> {
                if (queue.size() == ROOM) {
                    throw new RejectedExecutionException("full");
                }
                queue.add(task);
            },
            () -> nowNanos,
            1);

    private void add(String key, String name, int micros) {
        turns.of(key).execute(() -> {
            done.add(name);
            nowNanos += TimeUnit.MICROSECONDS.toNanos(micros);
        });
    }

    private void runAll() {
        while (!queue.isEmpty()) {
            queue.remove(0).run();
        }
    }

    @Test
    void aThousandMembersOfOneGroupDoNotHoldUpOtherGroups() {
        add("large", "join 1", 1);
        add("large", "join 2", 1);
        add("large", "join 3", 1);
        add("small", "commit 1", 1);
        add("small", "commit 2", 1);

        runAll();

        assertThat(done).containsExactly("join 1", "commit 1", "join 2", "commit 2", "join 3");
    }

    @Test
    void aGroupThatNeedsMuchTimeWaitsForOthersButNotForEver() {
        for (int i = 1; i <= 4; i++) {
            add("large", "join " + i, 100);
        }
        for (int i = 1; i <= 4; i++) {
            add("small", "commit " + i, 10);
        }
        for (int i = 1; i <= 100; i++) {
            queue.remove(0).run();
            add("new " + i, "first", 10);
        }

        assertThat(done)
                .filteredOn(name -> !name.equals("first"))
                .startsWith("join 1", "commit 1", "commit 2", "commit 3", "commit 4", "join 2", "join 3");
    }

    /** A member joins after the topic was created, and has to get its partitions. */
    @Test
    void noRequestOvertakesWhatIsForAllGroups() {
        add("large", "join 1", 1);
        add("large", "join 2", 1);
        turns.executeFirst(() -> done.add("new topic"));
        add("small", "join", 1);

        runAll();

        assertThat(done).containsExactly("new topic", "join 1", "join", "join 2");
    }

    @Test
    void aTaskThatIsRejectedIsForgotten() {
        for (int i = 0; i < ROOM; i++) {
            add("first", "task", 1);
        }
        assertThatThrownBy(() -> add("first", "late", 1)).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> add("second", "late", 1)).isInstanceOf(RejectedExecutionException.class);

        runAll();

        assertThat(done).hasSize(ROOM).doesNotContain("late");
    }
}
