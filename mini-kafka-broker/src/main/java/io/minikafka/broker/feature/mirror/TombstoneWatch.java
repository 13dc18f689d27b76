package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.log.RemovedRecords;
import java.nio.ByteBuffer;

/**
 * Notices when compaction at the source may have removed a tombstone or a transaction marker before it was copied. The copy would then
 * keep a deleted key, or show aborted records. The source keeps both for {@code delete.retention.ms}, so a gap in its offsets is
 * harmless while the copy is behind by less than that. Pure; times are in milliseconds since the epoch.
 */
final class TombstoneWatch {
    private long currentMs; // no tombstone that the copy needs was written before this time
    private long goalOffset = -1; // the end of the source at goalMs; -1 while the copy has reached it
    private long goalMs;
    private boolean isInitialCopy = true; // it has not been seen to reach an end of the source
    private long otherReplicaMs = Long.MAX_VALUE; // timestamp of the last record before a leader change

    /** @param currentMs a time at which the copy was empty, or had all that the source had */
    TombstoneWatch(long currentMs) {
        this.currentMs = currentMs;
    }

    /** Throws a {@link CopyRules.StopException} if {@code batches} must not follow the records before {@code end}. */
    void check(long end, ByteBuffer batches, long deleteRetentionMs, long nowMs) {
        if (nowMs - currentMs > deleteRetentionMs && RemovedRecords.hasGap(end, batches)) {
            throw new CopyRules.StopException(
                    "the copy has fallen behind by more than the topic's delete.retention.ms of "
                            + deleteRetentionMs + " ms, and the source has compacted the records after offset " + end
                            + ", so tombstones and markers of transactions may be gone. If that time is too short for a whole copy,"
                            + " raise it at the source" + CopyRules.REMEDY);
        }
        if (isInitialCopy && nowMs - otherReplicaMs > deleteRetentionMs && RemovedRecords.hasGap(end, batches)) {
            throw new CopyRules.StopException(
                    "the partition's leader at the source may have changed during the initial copy, and the current leader has"
                            + " compacted the records after offset " + end
                            + ", so tombstones and transaction markers for records of the earlier leader may be gone"
                            + CopyRules.REMEDY);
        }
    }

    /**
     * Each replica of the source compacts on its own. So the next one may have removed, even before the copy began, a tombstone for a
     * record that an earlier one still had. It has the tombstones of the last {@code delete.retention.ms}.
     */
    void mayReadOtherReplica(long lastRecordMs) {
        otherReplicaMs = lastRecordMs;
    }

    /** The copy had no records when a fetch was sent, so it needs no earlier tombstone. */
    void wasEmpty(long askedMs) {
        isInitialCopy = true;
        otherReplicaMs = Long.MAX_VALUE;
        currentMs = askedMs;
        goalOffset = -1;
    }

    /** The copy ends at {@code end} after a fetch that was sent at {@code askedMs}. */
    void copied(long end, long sourceEnd, long askedMs) {
        isInitialCopy &= end < sourceEnd && (goalOffset < 0 || end < goalOffset);
        if (end >= sourceEnd) {
            currentMs = askedMs;
            goalOffset = -1;
        } else if (end >= goalOffset) {
            currentMs = goalOffset < 0 ? currentMs : goalMs;
            goalOffset = sourceEnd;
            goalMs = askedMs;
        }
    }
}
