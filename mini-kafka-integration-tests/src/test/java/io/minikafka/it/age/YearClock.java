package io.minikafka.it.age;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.clock.TimerClock;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;

/** A {@link TestClock} whose date moves for the clients and the bucket too. Sessions and timeouts still take real time. */
final class YearClock implements BrokerClock {
    private final TestClock moved = TestClock.ticking();
    private final TimerClock clients = new TimerClock() {
        @Override
        public Instant instant() {
            return moved.instant();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public Future<?> schedule(
                ScheduledExecutorService executor, long delayNanos, long intervalNanos, Runnable task) {
            return BrokerClock.system().schedule(executor, delayNanos, intervalNanos, task);
        }
    };

    /** Each timer that becomes due runs once, however short its interval is. */
    void nextDay() {
        moved.standStill(Duration.ofDays(1));
    }

    @Override
    public Instant instant() {
        return moved.instant();
    }

    @Override
    public long nanos() {
        return moved.nanos();
    }

    @Override
    public long nanosOf(String clientId) {
        return moved.nanosOf(clientId);
    }

    @Override
    public long toBrokerTime(long timestampMs) {
        return moved.toBrokerTime(timestampMs);
    }

    @Override
    public TimerClock clients() {
        return clients;
    }

    @Override
    public EventExecutor newThread(ThreadFactory threads, int maxPendingTasks) {
        return moved.newThread(threads, maxPendingTasks);
    }

    @Override
    public Future<?> schedule(ScheduledExecutorService executor, long delayNanos, long intervalNanos, Runnable task) {
        return moved.schedule(executor, delayNanos, intervalNanos, task);
    }
}
