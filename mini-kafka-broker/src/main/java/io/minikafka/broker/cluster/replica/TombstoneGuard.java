package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.CopyGoal;
import io.minikafka.broker.log.RemovedRecords;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;

/**
 * Keeps a follower from resuming its log past a tombstone or marker that the leader has removed. It serves one leader epoch.
 *
 * <p>Threads: whoever appends, and the metadata thread for {@link #apply}.
 */
final class TombstoneGuard {
    private final Partition partition;
    private final int leaderEpoch;
    private final int lossyEpoch;
    private volatile boolean isElectable;
    private volatile boolean hasOnlyLeadersRecords;

    TombstoneGuard(Partition partition, PartitionImage image) {
        this.partition = partition;
        this.leaderEpoch = image.leaderEpoch();
        this.lossyEpoch = image.lossyEpoch();
    }

    void apply(PartitionImage next, int self) {
        isElectable = next.isr().contains(self) || next.elr().contains(self);
    }

    /** Records that the appended batches may lack tombstones, so that this replica can tell its followers if it becomes the leader. */
    void appended(Fetch.Records answer) {
        if (answer.mayLackTombstones) {
            partition.log().replica().removed().expireBefore(partition.log().logEndOffset());
        }
    }

    /** Whether the batches have a gap that may hide the tombstone or marker for a record in the log. */
    boolean mayMissTombstones(ByteBuffer batches, Fetch.Records answer) {
        long end = partition.log().logEndOffset();
        if (partition.log().logStartOffset() == end) {
            hasOnlyLeadersRecords = true;
        }
        return answer.mayLackTombstones
                && !hasOnlyLeadersRecords
                && isDispensable(end, batches, answer.offsets.highWatermark)
                && RemovedRecords.hasGap(end, batches)
                && areIntact(batches);
    }

    /**
     * The offset that a new copy must reach: the leader's high watermark, but at least the end of the first fetched batch, because a new
     * leader's high watermark can lag.
     */
    CopyGoal goal(ByteBuffer batches, Fetch.Records answer) {
        long seen = RecordBatch.at(batches, batches.position()).nextOffset();
        return new CopyGoal(Math.max(seen, answer.offsets.highWatermark), lossyEpoch);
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
