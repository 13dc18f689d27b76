package io.minikafka.producer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets the next request wait briefly for the threads that a response has just released. Threads that block on each record otherwise
 * form groups that take turns, so that each record waits for several requests. Threads that do not come back in time make such waits
 * rare, by exponential backoff.
 *
 * <p>Threads: any thread may call {@link #returned} and {@link #missing}; the rest belongs to the event loop.
 */
final class ReturningCallers {
    /** The event loop's timers cannot wait for less. */
    static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int MAX_SKIPPED = 255;

    private final AtomicInteger missing = new AtomicInteger();
    private boolean isWaiting;
    private long sinceNanos;
    private long worthNanos;
    private int skipped; // the length of the backoff, in responses
    private int leftToSkip;

    /**
     * A response is about to complete the records of these blocked threads.
     *
     * @param latencyNanos of its request. A longer wait costs more than a further request would
     */
    void released(int threads, long latencyNanos, long nowNanos) {
        if (threads > 0 && (isWaiting || leftToSkip-- <= 0)) {
            sinceNanos = isWaiting ? sinceNanos : nowNanos;
            worthNanos = latencyNanos;
            isWaiting = true;
            missing.addAndGet(threads);
        }
    }

    /** Counts a record that is in its batch. Returns how many threads are still expected, or -1 if none was. */
    int returned() {
        return missing.get() == 0 ? -1 : missing.getAndUpdate(count -> Math.max(0, count - 1)) - 1;
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /** How many threads are still expected. */
    int missing() {
        return missing.get();
    }

    /** Returns how much longer the batches that are not full should wait; 0 if not at all. */
    long delayNanos(long nowNanos) {
        if (!isWaiting) {
            return 0;
        }
        long waitedNanos = nowNanos - sinceNanos;
        if (missing.get() > 0 && waitedNanos < MAX_WAIT_NANOS) {
            return MAX_WAIT_NANOS - waitedNanos;
        }
        boolean wasInVain = missing.getAndSet(0) > 0 || waitedNanos > worthNanos;
        skipped = wasInVain ? Math.min(MAX_SKIPPED, 2 * skipped + 1) : skipped / 2;
        leftToSkip = wasInVain ? skipped : 0;
        isWaiting = false;
        return 0;
    }
}
