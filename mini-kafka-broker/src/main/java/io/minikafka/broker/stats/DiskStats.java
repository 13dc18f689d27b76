package io.minikafka.broker.stats;

import java.util.concurrent.atomic.LongAdder;

/** Counts the syncs of logs and measures their durations. Threads: any. */
public final class DiskStats {
    private final Durations flushes = new Durations();
    private final LongAdder failedFlushes = new LongAdder();
    private final LongAdder journalSyncs = new LongAdder();

    /** Records a successful sync. */
    public void flushed(long nanos) {
        flushes.record(nanos);
    }

    public void journalSynced(long nanos) {
        flushed(nanos);
        journalSyncs.increment();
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
