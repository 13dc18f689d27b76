package io.minikafka.broker.log.sync;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Lets a round wait briefly for the writers that the round before has answered. Clients that wait for each response otherwise form two
 * halves that take turns, so that each write waits for two fsyncs. Writers that do not come back make such waits rare.
 *
 * <p>Threads: that of the round that runs, except for {@link #added}. That and {@link #taken} run under the lock of {@link GroupCommit}.
 */
final class ReturningWriters {
    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int MAX_SKIPPED = 255;

    private final LongSupplier nanoTime;
    private volatile int entries; // of the open round
    private volatile Thread waiting; // null if none waits
    private volatile int expected;
    private long takenNanos;
    private long untilNanos;
    private int taken; // entries of the round that runs
    private int skipped; // the length of the backoff, in occasions. Each wait in vain doubles it
    private int leftToSkip;

    ReturningWriters(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The open round has got an entry. */
    void added() {
        int count = entries + 1;
        entries = count;
        if (count == expected) {
            LockSupport.unpark(waiting);
        }
    }

    /** The open round is about to be written, and the next one opens. */
    void taken() {
        takenNanos = nanoTime.getAsLong();
        taken = entries;
        entries = 0;
    }

    /** The round is on the disk, and its writers are about to be answered. Waiting half of that time again gains more than it costs. */
    void synced() {
        long now = nanoTime.getAsLong();
        expected = taken + entries;
        untilNanos = now + Math.min(MAX_WAIT_NANOS, (now - takenNanos) / 2);
    }

    /** Returns when the open round should be written. */
    void await() {
        if (entries >= expected || nanoTime.getAsLong() - untilNanos >= 0 || leftToSkip-- > 0) {
            return;
        }
        waiting = Thread.currentThread();
        while (entries < expected && nanoTime.getAsLong() - untilNanos < 0) {
            LockSupport.parkNanos(untilNanos - nanoTime.getAsLong());
        }
        waiting = null;
        skipped = entries < expected ? Math.min(MAX_SKIPPED, 2 * skipped + 1) : skipped / 2;
        leftToSkip = skipped;
    }
}
