package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Exponential backoff with jitter, so that parallel requests do not return to an overloaded store together. Threads: any. */
final class StoreBackoff implements Patience {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);
    private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(30);

    private final Duration limit;
    private final Consumer<String> notices;
    private final AtomicLong nextNoticeNanos = new AtomicLong(System.nanoTime());

    StoreBackoff(Duration limit, Consumer<String> notices) {
        this.limit = limit;
        this.notices = notices;
    }

    @Override
    public Attempts begin() {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        return (failure, attempt) -> pause(failure, attempt, deadlineNanos - System.nanoTime());
    }

    private boolean pause(BrokerException failure, int attempt, long leftNanos) {
        if (leftNanos <= 0) {
            return false;
        }
        long nowNanos = System.nanoTime();
        long dueNanos = nextNoticeNanos.get();
        if (nowNanos - dueNanos >= 0 && nextNoticeNanos.compareAndSet(dueNanos, nowNanos + NOTICE_INTERVAL.toNanos())) {
            notices.accept("Waiting up to " + (TimeUnit.NANOSECONDS.toSeconds(leftNanos) + 1)
                    + " s for the store, because " + failure.getMessage());
        }
        long maxNanos = Math.min(MAX_PAUSE.toNanos(), FIRST_PAUSE.toNanos() << Math.min(attempt - 1, 20));
        try {
            TimeUnit.NANOSECONDS.sleep(
                    Math.min(leftNanos, ThreadLocalRandom.current().nextLong(maxNanos / 2, maxNanos)));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
