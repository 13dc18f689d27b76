package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LoopShareTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> done = new ArrayList<>();
    private long nowNanos;

    @BeforeEach
    void nobodyHasUsedTheLoop() {
        FastThreadLocal.removeAll();
    }

    private LoopShare newClient() {
        return TestShares.of(channel, () -> nowNanos);
    }

    private Runnable work(String name, int millis) {
        return () -> {
            done.add(name);
            nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
        };
    }

    /** Serves those in line until nobody is left, with other work of the loop in between. */
    private void runLoop() {
        for (int i = 0; i < 20; i++) {
            channel.runScheduledPendingTasks();
            done.add("others");
        }
    }

    @Test
    void aClientThatNeedsLittleIsServedAtOnce() {
        LoopShare client = newClient();

        for (int i = 0; i < 100; i++) {
            client.run(work("task", 0));
        }

        assertThat(done).hasSize(100);
    }

    @Test
    void aNewQuotaDoesNotCountTheTimeBefore() {
        LoopShare client = newClient();
        client.run(work("before", 1));
        Object quota = new Object();

        assertThat(client.neededNanos(quota)).isZero();
        client.run(work("after", 1));
        assertThat(client.neededNanos(quota)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1));
        assertThat(client.neededNanos(new Object())).isZero();
    }

    @Test
    void busyClientsWaitForNobodyUntilTheyHaveUsedTheirTimeTogether() {
        LoopShare one = newClient();
        LoopShare another = newClient();

        one.run(work("one", 2));
        another.run(work("another", 2));
        one.run(work("one again", 2));
        another.run(work("another again", 2));

        assertThat(done).containsExactly("one", "another");
        runLoop();
        assertThat(done).startsWith("one", "another", "one again", "another again", "others");
    }

    @Test
    void aBusyClientWaitsForItsTurnAndKeepsItsOrder() {
        newClient().run(work("another", 2));
        done.clear();
        LoopShare client = newClient();
        client.run(work("long", 3));

        client.run(work("second", 4));
        client.run(work("third", 4));
        client.run(work("fourth", 0));

        assertThat(done).containsExactly("long");
        runLoop();
        assertThat(done).startsWith("long", "second", "third", "others", "fourth", "others");
    }

    @Test
    void aTaskThatFailsDoesNotKeepThoseBehindItWaiting() {
        LoopShare client = newClient();
        newClient().run(work("another", 3));
        client.run(work("long", 3));
        client.run(() -> {
            throw new IllegalStateException("the test wants this failure");
        });

        client.run(work("next", 0));

        assertThat(done).containsExactly("another", "long");
        runLoop();
        assertThat(done).contains("next");
    }

    @Test
    void theLoopServesOthersBetweenTheTurnsOfBusyClients() {
        LoopShare one = newClient();
        LoopShare another = newClient();
        one.run(work("long", 3));
        another.run(work("long", 3));

        one.run(work("one", 3));
        another.run(work("another", 3));
        one.run(work("one again", 3));
        newClient().run(work("quick", 0));

        assertThat(done).containsExactly("long", "long", "quick");
        runLoop();
        assertThat(done).startsWith("long", "long", "quick", "one", "one again", "others", "another", "others");
    }

    @Test
    void aNewClientSharesTheTimeOfBusyOnesAsSoonAsItNeedsMuch() {
        newClient().run(work("long", 6));
        LoopShare another = newClient();

        another.run(() -> {
            another.run(work("first", 1));
            another.run(work("second", 1));
            another.run(work("third", 1));
        });

        assertThat(done).containsExactly("long", "first");
        runLoop();
        assertThat(done).startsWith("long", "first", "second", "third", "others");
    }

    /** Otherwise a new client would have to wait for several requests of each. */
    @Test
    void whereAHundredWaitTurnsAreShort() {
        newClient().run(work("long", 6));
        for (int i = 0; i < 100; i++) {
            LoopShare client = newClient();
            client.run(() -> {
                for (int task = 0; task < 3; task++) {
                    client.run(work(task + " of " + client.hashCode(), 2));
                }
            });
        }
        done.clear();

        runLoop();

        assertThat(done.subList(0, 20)).noneMatch(task -> task.startsWith("2 of "));
    }

    /** Otherwise those who come next would wait until a thousand others have got all that they ask for. */
    @Test
    void thoseWhoNeedLittleTakeTurnsWhereThereAreThousands() {
        for (int i = 0; i < 1000; i++) {
            LoopShare client = newClient();
            client.run(() -> {
                for (int task = 0; task < 5; task++) {
                    client.run(() -> {
                        done.add("task");
                        nowNanos += TimeUnit.MICROSECONDS.toNanos(100);
                    });
                }
            });
        }

        assertThat(done).hasSizeBetween(100, 2000);
        for (int i = 0; i < 1000; i++) {
            channel.runScheduledPendingTasks();
        }
        assertThat(done).hasSize(5000);
    }

    @Test
    void whoConnectsWhileThousandsDoWaitsForHisTurn() {
        for (int i = 0; i < 1000; i++) {
            newClient().run(() -> {
                done.add("new");
                nowNanos += TimeUnit.MICROSECONDS.toNanos(50);
            });
        }

        assertThat(done).hasSizeBetween(100, 900);
        for (int i = 0; i < 1000; i++) {
            channel.runScheduledPendingTasks();
        }
        assertThat(done).hasSize(1000);
    }

    @Test
    void whoWasBusyForAMomentPassesThoseThatAlwaysAre() {
        LoopShare quick = newClient();
        for (int i = 0; i < 10; i++) {
            nowNanos += TimeUnit.MILLISECONDS.toNanos(11);
            quick.run(work("task", 0));
        }
        for (int i = 0; i < 100; i++) {
            LoopShare busy = newClient();
            busy.run(() -> {
                busy.run(work("busy", 2));
                busy.run(work("busy", 2));
            });
        }
        done.clear();

        quick.run(() -> {
            quick.run(work("pause", 100));
            quick.run(work("quick", 0));
        });
        runLoop();

        assertThat(done).startsWith("pause", "quick", "busy");
    }

    @Test
    void aBusyClientWaitsForNobodyIfItIsTheOnlyOne() {
        LoopShare client = newClient();

        for (int i = 0; i < 100; i++) {
            client.run(work("task", 3));
        }

        assertThat(done).hasSize(100);
    }
}
