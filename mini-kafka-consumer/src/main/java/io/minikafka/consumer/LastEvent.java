package io.minikafka.consumer;

import java.util.concurrent.TimeUnit;

/** When something last happened, for a metric. One thread writes, and any thread reads. */
final class LastEvent {
    private static final long NEVER = Long.MIN_VALUE;

    private volatile long nanos = NEVER;

    /** Takes a time of {@link System#nanoTime}. Returns the ns since the previous event; 0 for the first one. */
    long mark(long nowNanos) {
        long previous = nanos;
        nanos = nowNanos;
        return previous == NEVER ? 0 : nowNanos - previous;
    }

    /** In whole seconds; -1 before the first event. */
    double secondsAgo() {
        long last = nanos;
        return last == NEVER ? -1 : (double) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - last);
    }
}
