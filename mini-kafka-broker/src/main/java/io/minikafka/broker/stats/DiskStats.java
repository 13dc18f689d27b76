package io.minikafka.broker.stats;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counts the syncs of logs and measures their durations. Threads: any. */
public final class DiskStats {
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Durations flushes = new Durations();
    private final LongAdder failedFlushes = new LongAdder();
    private final LongAdder journalSyncs = new LongAdder();
    private volatile long flushedNanos = System.nanoTime() - RECENT_NANOS; // written by any thread that syncs

    /** Records a successful sync. */
    public void flushed(long nanos) {
        flushes.record(nanos);
        flushedNanos = System.nanoTime();
    }

    public void journalSynced(long nanos) {
        flushed(nanos);
        journalSyncs.increment();
    }

    /** Whether a sync has ended a moment ago, as is always so while clients wait for syncs. */
    public boolean hasJustFlushed() {
        return System.nanoTime() - flushedNanos < RECENT_NANOS;
    }

    public long journalSyncs() {
        return journalSyncs.sum();
    }

    public void flushFailed() {
        failedFlushes.increment();
    }

    public Durations flushes() {
        return flushes;
    }

    public long failedFlushes() {
        return failedFlushes.sum();
    }
}
