package io.minikafka.broker.log;

import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The offset before which a log may have lost expired tombstones and markers. Nothing is stored: when a compacted log is opened, this is its
 * end, which is also right after an older release or a restore.
 *
 * <p>Threads: any.
 */
public final class RemovedRecords {
    private final PartitionLog log;
    private final AtomicLong expiredBefore;
    private volatile boolean isChecking;

    RemovedRecords(PartitionLog log) {
        LogContext.ReplicaGaps gaps = log.context.gaps();
        boolean mayBeCompacted = log.config().compaction().isPresent()
                || gaps.cleanedUpTo(log.partition()) > 0
                || gaps.isAllowedUpTo(log.partition(), 1);
        this.log = log;
        this.expiredBefore = new AtomicLong(mayBeCompacted ? log.logEndOffset() : 0);
    }

    /** Runs the search for missing segments on the storage thread. */
    void checkSegments(Runnable search) {
        isChecking = true;
        log.context.onStorageThread(log.partition(), () -> {
            try {
                search.run();
            } finally {
                isChecking = false;
            }
        });
    }

    /** Whether a follower at {@code offset} has to wait, because that search may still change {@link #mayLackTombstonesFrom}. */
    public boolean isUndecidedAt(long offset) {
        return isChecking && mayLackTombstonesFrom(offset);
    }

    /** To be called before a follower can read the log without them. */
    public void expireBefore(long offset) {
        expiredBefore.accumulateAndGet(offset, Math::max);
    }

    /**
     * To be asked after the records from {@code offset} on are read. False while the log reports a missing segment, because a follower
     * may have the only copy of its records.
     */
    public boolean mayLackTombstonesFrom(long offset) {
        return offset < expiredBefore.get() && log.gap().isEmpty();
    }

    /** Whether any offset from {@code end} up to the last one of {@code batches} has lost its record. */
    public static boolean hasGap(long end, ByteBuffer batches) {
        long expected = end;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            boolean isProducerReset = batch.isControl() && !batch.hasProducerId(); // never had a record
            if (batch.baseOffset() > expected || (batch.recordCount() <= batch.lastOffsetDelta() && !isProducerReset)) {
                return true;
            }
            expected = batch.nextOffset();
        }
        return false;
    }
}
