package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.QueueLog;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.log.recovery.LogDamage;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;

/** A partition's log as a share group reads it during one leader epoch. Threads: any. */
record LeaderLog(Partition partition, int leaderEpoch, IsolationLevel isolation) implements QueueLog {
    TopicIdPartition id() {
        return new TopicIdPartition(partition.id(), partition.topicId());
    }

    @Override
    public long startOffset() {
        return partition.logStartOffset();
    }

    @Override
    public long endOffset() {
        return partition.log().logEndOffset();
    }

    @Override
    public int epochAt(long offset) {
        return partition.log().epochs().at(offset);
    }

    @Override
    public long endOfEpoch(int epoch) {
        return partition.log().epochs().endOf(epoch).endOffset();
    }

    /** Workers may get the records before this offset. */
    long readableOffset() {
        return isolation == IsolationLevel.READ_COMMITTED
                ? partition.transactions().lastStableOffset(partition.highWatermark())
                : partition.highWatermark();
    }

    /**
     * The caller closes the region. If it is empty, the log has no batch from {@code offset} up to {@code end}.
     *
     * @param end what {@link #readableOffset} was before this call
     * @throws BrokerException NOT_LEADER_OR_FOLLOWER if the log may have been truncated meanwhile, so that an empty region would
     *     not prove a gap
     * @throws NotLocalException while the records are being downloaded, or read from the disk
     */
    LogRegion read(long offset, long end, int maxBytes) {
        LogRegion region =
                partition.read(offset, partition.records().cachedBytes(offset, maxBytes, isolation), isolation);
        if (partition.leaderEpoch() != leaderEpoch || (region.isEmpty() && readableOffset() < end)) {
            region.close();
            throw deposed();
        }
        return region;
    }

    /** See {@link LogDamage#requireIntact}. */
    LogCheck.Step requireIntact(long offset, int maxBytes) {
        return partition.log().damage().requireIntact(offset, maxBytes);
    }

    BrokerException deposed() {
        return BrokerException.ofElement(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "this broker no longer leads " + partition.id() + " in epoch " + leaderEpoch);
    }

    /**
     * The offset for a result of {@link ShareSettings#startTimestamp}. A time is searched in the records.
     *
     * @param latest where the partition ended when the group first asked
     */
    long offsetAt(long timestamp, long latest) {
        if (timestamp < 0) {
            return timestamp == ShareSettings.LATEST
                    ? latest
                    : partition.records().earliestOffset();
        }
        return partition
                .records()
                .offsetForTimestamp(
                        timestamp, latest, InflateBudget.ofEachBatch(RecordBatch.DEFAULT_MAX_INFLATED_BYTES))
                .map(TimestampOffset::offset)
                .orElse(latest);
    }
}
