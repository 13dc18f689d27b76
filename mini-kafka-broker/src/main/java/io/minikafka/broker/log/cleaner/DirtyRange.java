package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import java.io.IOException;

/**
 * The part of a log that was appended since the last compaction and may be compacted now: closed segments that are
 * flushed, below the high watermark and old enough.
 *
 * @param firstOffset the first dirty offset
 * @param endOffset the offset after the range, at which a segment begins
 * @param cleanBytes the size of the segments before the range
 * @param dirtyBytes the size of the segments in the range
 * @param overdue whether a record in the range is older than {@code max.compaction.lag.ms}
 */
public record DirtyRange(long firstOffset, long endOffset, long cleanBytes, long dirtyBytes, boolean overdue) {

    /**
     * Finds the range in a log.
     *
     * @param cleanedUpTo the offset in the checkpoint; if the log no longer has it, the whole log is dirty
     * @param safeOffset records from this offset on are not compacted
     * @param nowMs the time by which the age of records counts
     * @param clock translates the times of records
     */
    public static DirtyRange of(
            LogView view, long cleanedUpTo, long safeOffset, CompactionConfig config, long nowMs, BrokerClock clock)
            throws IOException {
        boolean known = cleanedUpTo >= view.logStartOffset() && cleanedUpTo <= view.logEndOffset();
        long firstOffset = known ? cleanedUpTo : view.logStartOffset();
        long cleanBytes = 0;
        long dirtyBytes = 0;
        boolean overdue = false;
        int i = 0;
        for (; i < view.segmentCount() - 1 && view.endOffsetOf(i) <= safeOffset; i++) {
            Segment segment = view.segment(i);
            if (view.endOffsetOf(i) <= firstOffset) {
                cleanBytes += segment.sealedBytes();
                continue;
            }
            if (config.minLagMs() > 0
                    && clock.toBrokerTime(segment.newestMs(view.endOffsetOf(i), clock)) > nowMs - config.minLagMs()) {
                break;
            }
            dirtyBytes += segment.sealedBytes();
            overdue |= config.maxLagMs() != Long.MAX_VALUE
                    && clock.toBrokerTime(segment.oldestMs()) < nowMs - config.maxLagMs();
        }
        long endOffset = Math.max(firstOffset, view.segment(i).baseOffset());
        return new DirtyRange(firstOffset, endOffset, cleanBytes, dirtyBytes, overdue);
    }

    /** The size of the segments that a pass reads. */
    long totalBytes() {
        return cleanBytes + dirtyBytes;
    }

    /** The share of dirty bytes, 0 to 1. */
    double ratio() {
        return dirtyBytes == 0 ? 0 : (double) dirtyBytes / totalBytes();
    }

    boolean isDue(CompactionConfig config) {
        return dirtyBytes > 0 && (overdue || ratio() >= config.minDirtyRatio());
    }
}
