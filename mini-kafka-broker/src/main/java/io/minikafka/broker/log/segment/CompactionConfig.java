package io.minikafka.broker.log.segment;

/**
 * Settings for the compaction of one log, which keeps the last record of each key.
 *
 * @param deleteRetentionMs how long a tombstone (a record without value) is kept after it was first compacted
 * @param minDirtyRatio the share of the log, 0 to 1, that has to be new before it is compacted again
 * @param minLagMs the minimum age at which a record may be compacted
 * @param maxLagMs the age at which a record has to be compacted, whatever the ratio
 */
public record CompactionConfig(long deleteRetentionMs, double minDirtyRatio, long minLagMs, long maxLagMs) {
    public CompactionConfig {
        if (deleteRetentionMs < 0 || !(minDirtyRatio >= 0 && minDirtyRatio <= 1) || minLagMs < 0 || maxLagMs < 1) {
            throw new IllegalArgumentException("deleteRetentionMs " + deleteRetentionMs + " and minLagMs " + minLagMs
                    + " must be at least 0, maxLagMs " + maxLagMs + " at least 1, minDirtyRatio " + minDirtyRatio
                    + " 0 to 1");
        }
    }
}
