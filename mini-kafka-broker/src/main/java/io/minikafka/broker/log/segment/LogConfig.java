package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.record.TimestampType;
import java.util.Optional;

/**
 * The settings of one log.
 *
 * @param segmentBytes the maximum size of a segment
 * @param segmentMs the maximum age of a segment
 * @param indexIntervalBytes the number of bytes between two index entries
 * @param segmentIndexBytes the maximum size of an index
 * @param timestampType whether records keep the producer's timestamp or get the broker's
 * @param retention which old records are deleted
 * @param compaction how the log is compacted; empty if it is not
 * @param flush when appended records are fsynced
 * @param diskUse what the leader appends, which decides how much of a nearly full disk the log may take
 */
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        int indexIntervalBytes,
        int segmentIndexBytes,
        TimestampType timestampType,
        RetentionConfig retention,
        Optional<CompactionConfig> compaction,
        FlushConfig flush,
        DiskUse diskUse) {

    /** One entry of the time index. */
    public static final int MIN_INDEX_BYTES = TimeIndex.ENTRY_BYTES;

    /** A size limit makes segments no smaller than this, or a tiny one would make a file for each batch. */
    public static final int MIN_LIMITED_SEGMENT_BYTES = 1 << 20;

    /** Kafka's defaults for segments: 1 GiB, seven days, 4 KiB, 10 MiB, the producer's time; nothing is ever deleted. */
    public static final LogConfig DEFAULT =
            new LogConfig(1 << 30, 7L * 24 * 60 * 60 * 1000, 4096, 10 << 20, TimestampType.CREATE_TIME);

    public LogConfig {
        if (segmentBytes < 1 || segmentMs < 1 || indexIntervalBytes < 0 || segmentIndexBytes < MIN_INDEX_BYTES) {
            throw new IllegalArgumentException("segmentBytes " + segmentBytes + " and segmentMs " + segmentMs
                    + " must be at least 1, indexIntervalBytes " + indexIntervalBytes
                    + " at least 0, segmentIndexBytes " + segmentIndexBytes + " at least " + MIN_INDEX_BYTES);
        }
    }

    /** Nothing is deleted or compacted, and only checkpoints fsync. */
    public LogConfig(
            int segmentBytes,
            long segmentMs,
            int indexIntervalBytes,
            int segmentIndexBytes,
            TimestampType timestampType) {
        this(
                segmentBytes,
                segmentMs,
                indexIntervalBytes,
                segmentIndexBytes,
                timestampType,
                RetentionConfig.FOREVER,
                Optional.empty(),
                FlushConfig.OS,
                DiskUse.RECORDS);
    }

    public LogConfig with(RetentionConfig newRetention) {
        return with(newRetention, compaction, flush);
    }

    public LogConfig with(CompactionConfig newCompaction) {
        return with(retention, Optional.of(newCompaction), flush);
    }

    public LogConfig with(FlushConfig newFlush) {
        return with(retention, compaction, newFlush);
    }

    private LogConfig with(
            RetentionConfig newRetention, Optional<CompactionConfig> newCompaction, FlushConfig newFlush) {
        return new LogConfig(
                segmentBytes,
                segmentMs,
                indexIntervalBytes,
                segmentIndexBytes,
                timestampType,
                newRetention,
                newCompaction,
                newFlush,
                diskUse);
    }

    /** Whether a segment is far too large for the size limit, because it was written before that was set. */
    public boolean isOversized(int bytes) {
        return retention.retentionBytes() >= 0 && bytes / 2 > Math.max(segmentBytes, MIN_LIMITED_SEGMENT_BYTES);
    }

    /** The maximum age of a segment; shorter than {@code segmentMs} if compaction has to begin earlier. */
    public long rollMs() {
        return compaction
                .map(compacting -> Math.min(segmentMs, compacting.maxLagMs()))
                .orElse(segmentMs);
    }
}
