package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.CopyGoal;
import io.minikafka.broker.log.RemovedRecords;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/**
 * Keeps a follower from resuming its log past a tombstone or marker that the leader has removed. It serves one leader epoch.
 *
 * <p>Threads: whoever appends, and the metadata thread for {@link #apply}.
 */
final class TombstoneGuard {
    private final Partition partition;
    private final int leaderEpoch;
    private final int lossyEpoch;
    private final LongSupplier nowMs;
    private final boolean leaderIsOlder; // its release never sends mayLackTombstones
    private volatile boolean isElectable;
    private volatile boolean hasOnlyLeadersRecords;
    private volatile long wasEmptyMs;
    // With an older leader, the lowest delete.retention.ms since the log was empty.
    // Raising the config does not move a delete horizon.
    private volatile long shortestRetentionMs;

    TombstoneGuard(Partition partition, PartitionImage image, MetadataImage metadata, LongSupplier nowMs) {
        BrokerImage leader = metadata.brokers().get(image.leader());
        this.partition = partition;
        this.leaderEpoch = image.leaderEpoch();
        this.lossyEpoch = image.lossyEpoch();
        this.nowMs = nowMs;
        this.leaderIsOlder = leader != null && leader.format() < MetadataFormat.REPORTED_TOMBSTONES;
    }

    void apply(PartitionImage next, int self) {
        // The initial copy is over, and an older leader does not wait for a replica that falls behind.
        if (isElectable && leaderIsOlder) {
            hasOnlyLeadersRecords = false;
        }
        isElectable = next.isr().contains(self) || next.elr().contains(self);
    }

    /** Records that the appended batches may lack tombstones, so that this replica can tell its followers if it becomes the leader. */
    void appended(Fetch.Records answer) {
        if (mayLackTombstones(answer)) {
            partition.log().replica().removed().expireBefore(partition.log().logEndOffset());
        }
    }

    /**
     * Whether the batches have a gap that may hide the tombstone or marker for a record in the log.
     *
     * @throws BrokerException at such a gap if the leader runs an older release, and a copy from an empty log has taken longer than
     *     delete.retention.ms; starting again would not help
     */
    boolean mayMissTombstones(ByteBuffer batches, Fetch.Records answer) {
        long end = partition.log().logEndOffset();
        if (partition.log().logStartOffset() == end) {
            hasOnlyLeadersRecords = true;
            wasEmptyMs = nowMs.getAsLong();
            shortestRetentionMs = retentionMs();
            return false;
        }
        if (leaderIsOlder) {
            shortestRetentionMs = Math.min(shortestRetentionMs, retentionMs());
        }
        boolean isAtGap = mayLackTombstones(answer)
                && (leaderIsOlder || !hasOnlyLeadersRecords)
                && isDispensable(end, batches, answer.offsets.highWatermark)
                && RemovedRecords.hasGap(end, batches)
                && areIntact(batches);
        if (isAtGap && hasOnlyLeadersRecords) {
            requireQuickCopy();
            return false;
        }
        return isAtGap;
    }

    private long retentionMs() {
        return partition
                .log()
                .config()
                .compaction()
                .map(CompactionConfig::deleteRetentionMs)
                .orElse(Long.MAX_VALUE);
    }

    /** An older leader removes tombstones even during a copy. */
    private void requireQuickCopy() {
        if (nowMs.getAsLong() - wasEmptyMs >= shortestRetentionMs) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the copy has taken longer than delete.retention.ms, and the leader's older release may have removed tombstones"
                            + " meanwhile; raise that config and restart this broker, or let an upgraded in-sync replica lead");
        }
    }

    /**
     * The offset that a new copy must reach: the leader's high watermark, but at least the end of the first fetched batch, because a new
     * leader's high watermark can lag.
     */
    CopyGoal goal(ByteBuffer batches, Fetch.Records answer) {
        long seen = RecordBatch.at(batches, batches.position()).nextOffset();
        return new CopyGoal(Math.max(seen, answer.offsets.highWatermark), lossyEpoch);
    }

    private boolean mayLackTombstones(Fetch.Records answer) {
        return answer.mayLackTombstones
                || (leaderIsOlder && partition.log().replica().removed().mayBeCompacted());
    }

    /** Damage can look like a gap. The append refuses such batches. */
    private static boolean areIntact(ByteBuffer batches) {
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (!batch.isCrcValid()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether no clean election can choose this replica, even if its image is outdated. Such a candidate has all records below the high
     * watermark. A new leader may know too low a high watermark, but it adds nobody to the ISR who lacks records of earlier epochs.
     */
    private boolean isDispensable(long end, ByteBuffer batches, long leadersHighWatermark) {
        return end < leadersHighWatermark
                || (!isElectable && RecordBatch.at(batches, batches.position()).partitionLeaderEpoch() < leaderEpoch);
    }
}
