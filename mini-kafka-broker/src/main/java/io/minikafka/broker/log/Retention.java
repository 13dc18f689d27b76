package io.minikafka.broker.log;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;

/** Decides which segments retention deletes. Threads: any. */
record Retention(FileSystem files, BrokerClock clock) {
    /**
     * The offset up to which segments may be deleted, because of their age or the size limit; the log's start if none
     * may.
     *
     * @param activeTimestamp the maximum timestamp in the active segment
     * @param highWatermark nothing after it is deleted
     */
    long deletableUpTo(RetentionConfig config, LogView view, long activeTimestamp, long nowMs, long highWatermark)
            throws IOException {
        long bytes = view.sizeInBytes();
        long upTo = view.logStartOffset();
        for (int i = 0; i < view.segmentCount(); i++) {
            bytes -= view.bytesOf(i);
            boolean last = i == view.segmentCount() - 1;
            long endOffset = view.endOffsetOf(i);
            boolean tooMany = config.retentionBytes() >= 0 && bytes >= config.retentionBytes();
            if (endOffset > highWatermark
                    || (last && view.bytesOf(i) == 0)
                    || !(tooMany
                            || isTooOld(config, view.segment(i), endOffset, last ? activeTimestamp : null, nowMs))) {
                break;
            }
            upTo = Math.max(upTo, endOffset);
        }
        return upTo;
    }

    /** Whether the segment would also expire if its records had no timestamps. */
    boolean isFileTooOld(RetentionConfig config, Segment segment, long nowMs) throws IOException {
        return hasExpired(config, segment, RecordBatch.NO_TIMESTAMP, nowMs);
    }

    private boolean isTooOld(RetentionConfig config, Segment segment, long endOffset, Long activeTimestamp, long nowMs)
            throws IOException {
        if (config.retentionMs() < 0) {
            return false;
        }
        long timestamp = activeTimestamp != null ? activeTimestamp : segment.maxTimestamp(endOffset);
        return hasExpired(config, segment, timestamp, nowMs);
    }

    private boolean hasExpired(RetentionConfig config, Segment segment, long timestamp, long nowMs) throws IOException {
        long newest = clock.newestMs(timestamp, files.lastModifiedMs(segment.path()));
        return nowMs - clock.toBrokerTime(newest) > config.retentionMs();
    }
}
