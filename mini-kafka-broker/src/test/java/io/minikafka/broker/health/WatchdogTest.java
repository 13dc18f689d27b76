package io.minikafka.broker.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class WatchdogTest {
    private static final Optional<String> OPEN = Optional.empty();

    private final PeriodicTasks tasks = new PeriodicTasks(Duration.ofSeconds(60), BrokerClock.system());
    private final List<String> fatal = new ArrayList<>();
    private final Watchdog watchdog = new Watchdog(tasks, () -> {}, fatal::add);

    @Test
    void aPortThatStaysClosedIsNamedAndThenTheBrokerCannotGoOn() {
        Optional<String> taken = Optional.of("port 9092 is closed; cannot listen");

        for (int i = 1; i < Watchdog.PORT_ATTEMPTS; i++) {
            watchdog.look(() -> taken);
        }
        assertThat(watchdog.problems()).containsExactly(taken.get());
        assertThat(fatal).isEmpty();
        watchdog.look(() -> OPEN);
        assertThat(watchdog.problems()).isEmpty();

        for (int i = 1; i <= Watchdog.PORT_ATTEMPTS; i++) {
            watchdog.look(() -> taken);
        }
        assertThat(fatal).containsExactly(taken.get());
    }

    @Test
    void withoutOneOfItsThreadsTheBrokerCannotGoOn() {
        EventExecutor executor = new DefaultEventExecutor();
        tasks.schedule("sync of all logs", () -> {}, executor, Duration.ofDays(1), Duration.ofDays(1));
        watchdog.look(() -> OPEN);
        assertThat(fatal).isEmpty();

        executor.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
        watchdog.look(() -> OPEN);

        assertThat(fatal)
                .containsExactly("sync of all logs: the thread has ended, as it does when the heap is full; -Xmx allows"
                        + " more");
    }

    @Test
    void theWatchdogSurvivesEveryException() {
        AtomicInteger looks = new AtomicInteger();

        watchdog.start(Duration.ofMillis(1), () -> {
            looks.incrementAndGet();
            throw new OutOfMemoryError("Java heap space");
        });

        await().until(() -> looks.get() > 3);
        watchdog.close();
    }
}
