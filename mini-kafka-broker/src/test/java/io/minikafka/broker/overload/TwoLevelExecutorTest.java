package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class TwoLevelExecutorTest {
    @Nested
    final class ByCount {
        private final Queue<Runnable> worker = new ArrayDeque<>();
        private final TwoLevelExecutor<ClientKey> executor = TwoLevelExecutor.byCount(worker::add, 5);
        private final List<String> served = new ArrayList<>();

        private void add(String host, String task) {
            ClientKey client = ClientKey.of(host);
            executor.of(client.site(), client).execute(() -> served.add(task));
        }

        @Test
        void whoSendsManyTasksDelaysOnlyItsOwn() {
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
            int most = 5 * TwoLevelExecutor.KEYS_OF_CLIENT;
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
            TwoLevelExecutor<ClientKey> ended = TwoLevelExecutor.byCount(
                    task -> {
                        if (worker.size() == 1) {
                            throw new RejectedExecutionException("full");
                        }
                        worker.add(task);
                    },
                    5);
            ended.of(ClientKey.of("192.0.2.1"), ClientKey.of("192.0.2.1")).execute(() -> served.add("first"));
            assertThatThrownBy(() -> ended.of(ClientKey.of("192.0.2.2"), ClientKey.of("192.0.2.2"))
                            .execute(() -> served.add("refused")))
                    .isInstanceOf(RejectedExecutionException.class);

            worker.remove().run();
            ended.of(ClientKey.of("192.0.2.2"), ClientKey.of("192.0.2.2")).execute(() -> served.add("next"));
            worker.remove().run();

            assertThat(served).containsExactly("first", "next");
        }
    }

    @Nested
    final class ByTime {
        private static final int ROOM = 1100;

        private final List<Runnable> queue = new ArrayList<>();
        private final List<String> done = new ArrayList<>();
        private long nowNanos;
        private final TwoLevelExecutor<String> executor = TwoLevelExecutor.byTime(
                task -> {
                    if (queue.size() == ROOM) {
                        throw new RejectedExecutionException("full");
                    }
                    queue.add(task);
                },
                () -> nowNanos);

        private void add(String address, String group, String task) {
            executor.of(ClientKey.of(address), group).execute(() -> done.add(task));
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
        void aClientWithLongTasksGetsFewerOfThem() {
            for (int i = 0; i < 100; i++) {
                executor.of(ClientKey.of("10.0.0.1"), "group").execute(() -> {
                    done.add("long");
                    nowNanos += 90_000;
                });
                add("10.0.0.2", "group", "short");
            }

            run(33);

            assertThat(done).filteredOn("long"::equals).hasSize(3);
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
}
