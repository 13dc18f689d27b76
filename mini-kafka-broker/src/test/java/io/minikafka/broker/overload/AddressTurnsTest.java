package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class AddressTurnsTest {
    private final Queue<Runnable> worker = new ArrayDeque<>();
    private final AddressTurns turns = new AddressTurns(worker::add, 5);
    private final List<String> served = new ArrayList<>();

    private void add(String host, String task) {
        turns.execute(host, () -> served.add(task));
    }

    @Test
    void whoSendsManyTasksDelaysOnlyHisOwn() {
        for (int i = 0; i < 5; i++) {
            add("2001:db8:0:1:0:0:0:" + i, "flood" + i); // of one network
        }
        add("192.0.2.1", "ann");
        add("192.0.2.2", "ben");
        add("192.0.2.1", "ann2");

        worker.forEach(Runnable::run);

        assertThat(served).containsExactly("flood0", "ann", "ben", "flood1", "ann2", "flood2", "flood3", "flood4");
    }

    @Test
    void whoOwnsManyNetworksHasOneTurnForAll() {
        for (int i = 0; i < 4; i++) {
            add("2001:db8:0:" + i + ":0:0:0:1", "flood" + i); // networks of one site
        }
        add("2001:db8:1:0:0:0:0:1", "ann");
        add("192.0.2.2", "ben");

        worker.forEach(Runnable::run);

        assertThat(served).containsExactly("flood0", "ann", "ben", "flood1", "flood2", "flood3");
    }

    @Test
    void onlySoManyTasksOfASiteWait() {
        int most = 5 * AddressTurns.SITE_SHARE;
        for (int i = 0; i < most; i++) {
            add("2001:db8:0:" + i + ":0:0:0:1", "task" + i);
        }

        assertThatThrownBy(() -> add("2001:db8:0:ffff:0:0:0:1", "one more"))
                .isInstanceOf(RejectedExecutionException.class);
        add("2001:db8:1:0:0:0:0:1", "of another");
    }

    @Test
    void onlySoManyTasksOfAnAddressWait() {
        for (int i = 0; i < 5; i++) {
            add("192.0.2.1", "task" + i);
        }

        assertThatThrownBy(() -> add("192.0.2.1", "one more")).isInstanceOf(RejectedExecutionException.class);
        worker.remove().run();
        add("192.0.2.1", "task5");
        worker.forEach(Runnable::run);

        assertThat(served).containsExactly("task0", "task1", "task2", "task3", "task4", "task5");
    }

    @Test
    void aTaskThatTheWorkerRefusesLeavesNothingBehind() {
        AddressTurns ended = new AddressTurns(
                task -> {
                    if (worker.size() == 1) {
                        throw new RejectedExecutionException("full");
                    }
                    worker.add(task);
                },
                5);
        ended.execute("192.0.2.1", () -> served.add("first"));
        assertThatThrownBy(() -> ended.execute("192.0.2.2", () -> served.add("refused")))
                .isInstanceOf(RejectedExecutionException.class);

        worker.remove().run();
        ended.execute("192.0.2.2", () -> served.add("next"));
        worker.remove().run();

        assertThat(served).containsExactly("first", "next");
    }
}
