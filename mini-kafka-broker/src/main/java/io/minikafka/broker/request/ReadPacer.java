package io.minikafka.broker.request;

import io.netty.util.concurrent.FastThreadLocal;
import java.util.concurrent.TimeUnit;

/**
 * Budget: a leaky bucket for the time in which waiting fetches read new records and still have too few. They pause so that such reads
 * take a twentieth of an event loop's time. A single fetch therefore hardly pauses. No pause exceeds {@link #MAX_PAUSE_NANOS}, so
 * thousands that want gigabytes can take more: each reads ten times a second, however many appends there are.
 *
 * <p>Threads: each event loop has its own pacer.
 */
final class ReadPacer {
    static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    static final int PAUSE_PER_READ_TIME = 20;

    private static final FastThreadLocal<ReadPacer> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected ReadPacer initialValue() {
            return new ReadPacer();
        }
    };

    private long lastNanos;
    private long pauseNanos; // as of lastNanos

    private ReadPacer() {}

    static ReadPacer ofThisLoop() {
        return OF_LOOP.get();
    }

    /** Counts a read, and returns how long its fetch has to pause, in ns. */
    long pauseAfter(long startNanos, long endNanos) {
        long leftNanos = Math.max(0, pauseNanos - Math.max(0, endNanos - lastNanos));
        pauseNanos = Math.min(MAX_PAUSE_NANOS, leftNanos + PAUSE_PER_READ_TIME * (endNanos - startNanos));
        lastNanos = endNanos;
        return pauseNanos;
    }
}
