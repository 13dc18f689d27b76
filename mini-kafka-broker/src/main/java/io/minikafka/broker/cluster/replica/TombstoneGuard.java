package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.RemovedRecords;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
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
    private final boolean leaderIsOlder; // its release never sends mayLackTombstones
    private volatile boolean isElectable;
    private volatile boolean hasOnlyLeadersRecords;

    TombstoneGuard(Partition partition, PartitionImage image, MetadataImage metadata) {
        BrokerImage leader = metadata.brokers().get(image.leader());
        this.partition = partition;
        this.leaderEpoch = image.leaderEpoch();
        this.leaderIsOlder = leader != null && leader.format() < MetadataFormat.REPORTED_TOMBSTONES;
    }

    void apply(PartitionImage next, int self) {
        // The initial copy is over, and an older leader does not wait for a replica that falls behind.
        if (isElectable && leaderIsOlder) {
            hasOnlyLeadersRecords = false;
        }
        isElectable = next.isr().contains(self) || next.elr().contains(self);
    }

    /** What the leader's log may lack, this one may lack when it leads. */
    void appended(Fetch.Records answer) {
        if (mayLackTombstones(answer)) {
            partition.log().replica().removed().expireBefore(partition.log().logEndOffset());
        }
    }

    /** Whether the batches have a gap that may hide the tombstone or marker for a record that came from another log. */
    boolean mayMissTombstones(ByteBuffer batches, Fetch.Records answer) {
        long end = partition.log().logEndOffset();
        if (partition.log().logStartOffset() == end) {
            hasOnlyLeadersRecords = true;
        }
        return mayLackTombstones(answer)
                && !hasOnlyLeadersRecords
                && isDispensable(end, batches, answer.offsets.highWatermark)
                && RemovedRecords.hasGap(end, batches)
                && areIntact(batches);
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
