package io.minikafka.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.overload.ClientKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class CoordinatorTurnsTest {
    private static final int ROOM = 1100;

    private final List<Runnable> queue = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private final CoordinatorTurns turns = new CoordinatorTurns(
            task -> {
                if (queue.size() == ROOM) {
                    throw new RejectedExecutionException("full");
                }
                queue.add(task);
            },
            () -> 0);

    private void add(String address, String group, String task) {
        turns.of(ClientKey.of(address), group).execute(() -> done.add(task));
    }

    private void run(int tasks) {
        for (int i = 0; i < tasks; i++) {
            queue.remove(0).run();
        }
    }

    @Test
    void thousandsOfGroupsOfOneClientDoNotHoldUpOthers() {
        for (int i = 0; i < 1000; i++) {
            add("10.0.0.1", "group " + i, "join");
        }
        run(10);
        add("10.0.0.2", "other", "commit");

        run(2);

        assertThat(done).contains("commit");
    }

    @Test
    void aThousandMembersOfOneGroupDoNotHoldUpOtherGroupsOfTheirAddress() {
        for (int i = 0; i < 1000; i++) {
            add("10.0.0.1", "large", "join");
        }
        add("10.0.0.1", "small", "commit 1");
        add("10.0.0.1", "small", "commit 2");

        run(4);

        assertThat(done).containsExactly("join", "commit 1", "join", "commit 2");
    }

    @Test
    void aTaskThatIsRejectedIsForgottenAndTheNextOneRuns() {
        for (int i = 0; i < ROOM; i++) {
            add("10.0.0.1", "group", "task");
        }
        assertThatThrownBy(() -> add("10.0.0.1", "group", "late")).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> add("10.0.0.2", "group", "late")).isInstanceOf(RejectedExecutionException.class);
        run(ROOM);
        add("10.0.0.2", "group", "next");
        run(1);

        assertThat(done).hasSize(ROOM + 1).doesNotContain("late").endsWith("next");
    }
}
