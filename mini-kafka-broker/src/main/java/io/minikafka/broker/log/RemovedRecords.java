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
    private final boolean wasCompacted;
    private final AtomicLong expiredBefore;

    RemovedRecords(PartitionLog log) {
        this.log = log;
        this.wasCompacted = hasGaps(log);
        this.expiredBefore = new AtomicLong(mayBeCompacted() ? log.logEndOffset() : 0);
    }

    /** Also true if the topic has had another cleanup policy. */
    public boolean mayBeCompacted() {
        return wasCompacted || log.config().compaction().isPresent();
    }

    /** Also true if the gaps have come since the log was opened. May wait for the disk. */
    public boolean mayHaveGaps() {
        return mayBeCompacted() || hasGaps(log);
    }

    private static boolean hasGaps(PartitionLog log) {
        LogContext.ReplicaGaps gaps = log.context.gaps();
        return gaps.cleanedUpTo(log.partition()) > 0 || gaps.isAllowedUpTo(log.partition(), 1);
    }

    /** Records that tombstones and markers before {@code offset} may be gone. Call it before a follower can see their removal. */
    public void expireBefore(long offset) {
        expiredBefore.accumulateAndGet(offset, Math::max);
    }

    /**
     * Whether tombstones or markers from {@code offset} on may be gone. Call it after reading the records, because the cleaner may remove
     * them during the read.
     */
    public boolean mayLackTombstonesFrom(long offset) {
        return offset < expiredBefore.get();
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
