package io.minikafka.broker.feature.mirror;

import io.minikafka.common.TopicPartition;

/**
 * How far the copy of a partition has got, at its leader. Times are in milliseconds since the epoch.
 *
 * @param highWatermark while the mirror is being promoted, only as far as the records are on the disk, too
 * @param stableOffset where the first open transaction begins, or else the high watermark
 * @param sourceStartOffset at the last contact, or {@link #UNKNOWN}
 * @param sourceEndOffset the source's high watermark at the last contact; {@link #UNKNOWN} until the source has confirmed that its log
 *     continues ours
 * @param lagMs for how long the copy has lacked records that the source has; 0 if it lacks none
 * @param lastRecordMs the timestamp of the last batch here, or {@link #UNKNOWN}
 * @param lastContactMs when the source last answered for this partition, or {@link #UNKNOWN}
 * @param missedOffsets how many offsets the source deleted before they were copied
 * @param copiedBytes like {@code failures}, since this broker leads the partition
 * @param error why the partition is not copied now; empty if nothing is wrong
 * @param sealed whether the end of the copy is committed and on the disk, with no transaction open
 */
record CopyStatus(
        String mirror,
        TopicPartition partition,
        long startOffset,
        long endOffset,
        long highWatermark,
        long stableOffset,
        long sourceStartOffset,
        long sourceEndOffset,
        long lagMs,
        long lastRecordMs,
        long lastContactMs,
        WriteTimes writes,
        long missedOffsets,
        long copiedBytes,
        long failures,
        String error,
        boolean sealed) {
    public static final long UNKNOWN = -1;

    boolean hasOpenTransaction() {
        return stableOffset < highWatermark;
    }

    /** Whether the source still has records before the start of the copy, as after {@code --since}. */
    boolean startsLater() {
        return sourceStartOffset != UNKNOWN && sourceStartOffset < startOffset;
    }
}
