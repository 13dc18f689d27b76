package io.minikafka.consumer;

import java.util.function.LongSupplier;

/**
 * Measures how long the application has processed records since its last call of {@code poll}.
 *
 * <p>Threads: the polling thread writes, the event loop reads.
 */
final class PollActivity {
    private static final long WAITING = Long.MIN_VALUE;

    final LongSupplier nanoClock;
    private volatile long busySince = WAITING;

    PollActivity(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** A new poll begins, or a poll returns to the application. */
    void busy() {
        busySince = nanoClock.getAsLong();
    }

    void waiting() {
        busySince = WAITING;
    }

    /** The processing time so far; 0 while {@code poll} waits. */
    long busyNanos() {
        long since = busySince;
        return since == WAITING ? 0 : Math.max(0, nanoClock.getAsLong() - since);
    }
}
