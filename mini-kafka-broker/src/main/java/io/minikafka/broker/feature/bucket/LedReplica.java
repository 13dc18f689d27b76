package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LocalBroker;
import io.minikafka.broker.feature.bucket.core.NotedStart;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PinnedLog;
import io.minikafka.broker.feature.bucket.tier.TieredPartitions;
import io.minikafka.broker.log.BackedUpLog;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.PinnedSegments;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * A partition that this broker leads, as a round sees it. It keeps the log and the leader epoch of the moment of its creation.
 *
 * @param refusal why this replica cannot serve the partition. No snapshot offset is noted then
 */
record LedReplica(Partition partition, int leaderEpoch, PartitionLog log, PartitionId id, Optional<String> refusal)
        implements LocalBroker.LedPartition {
    LedReplica(Partition partition, Optional<String> refusal) {
        this(partition, partition.leaderEpoch(), partition.log(), TieredPartitions.idOf(partition), refusal);
    }

    static String remedyForEmptyLog(TopicPartition partition) {
        return "its log has lost all records, which the bucket may still have. Stop this broker, and "
                + commands(partition);
    }

    static String commands(TopicPartition partition) {
        return "run \"mini-kafka broker restore --partition " + partition
                + "\" with its options to get them back, or add --accept-loss to give them up";
    }

    @Override
    public String name() {
        return partition.id().toString();
    }

    @Override
    public LocalBroker.Kind kind() {
        return switch (partition.id().topic()) {
            case TopicNames.CONSUMER_OFFSETS -> LocalBroker.Kind.OFFSETS;
            case TopicNames.SCHEMAS -> LocalBroker.Kind.SCHEMAS;
            default -> LocalBroker.Kind.RECORDS;
        };
    }

    @Override
    public NotedStart start() {
        return new NotedStart(
                log.logStartOffset(),
                partition.records().deletedBefore(),
                partition.records().isTiered());
    }

    @Override
    public long highWatermark() {
        if (refusal.isPresent()) {
            throw Failures.lasting(refusal.get());
        }
        log.durability().requireInService();
        PartitionRole role = partition.role();
        long latest = role.latestOffset();
        role.requireWritable(false); // without a lease, another broker may have committed more
        return latest;
    }

    @Override
    public long stableOffset(long highWatermark) {
        return Math.min(highWatermark, log.transactions().lastStableOffset(highWatermark));
    }

    @Override
    public PinnedLog pin() {
        return new Pinned(partition, log, new BackedUpLog(log).pin());
    }

    @Override
    public void withhold() {
        new BackedUpLog(log).takeOutOfService(remedyForEmptyLog(partition.id()));
    }

    private record Pinned(Partition partition, PartitionLog log, PinnedSegments segments) implements PinnedLog {
        @Override
        public long firstOffset() {
            return segments.firstOffset();
        }

        @Override
        public long endOffset() {
            return segments.endOffset();
        }

        @Override
        public boolean isCompacted() {
            return log.config().compaction().isPresent();
        }

        @Override
        public long cleanedUpTo() {
            return segments.cleanedUpTo();
        }

        @Override
        public OptionalLong endOfEpoch(int epoch) {
            EpochEnd end = log.epochs().endOf(epoch);
            return end.epoch() == epoch ? OptionalLong.of(end.endOffset()) : OptionalLong.empty();
        }

        @Override
        public long endOfSegment(long offset) {
            return segments.endOfSegment(offset);
        }

        @Override
        public long bytesBetween(long from, long upTo) {
            return segments.bytesBetween(from, upTo);
        }

        @Override
        public ByteBuffer read(long from, long upTo, int maxBytes) {
            return segments.read(from, upTo, maxBytes);
        }

        @Override
        public byte[] abortedBetween(long from, long upTo) {
            return segments.abortedBetween(from, upTo);
        }

        /** A cluster needs a sync only for the first records, because it begins a new leader epoch after a loss. */
        @Override
        public CompletableFuture<Void> whenDurable(long offset) {
            if (offset == 0) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> known = new BackedUpLog(log).whenInCheckpoint();
            return partition.isReplicated()
                    ? known
                    : CompletableFuture.allOf(known, partition.whenSafe(partition.role(), offset, Safety.SYNC));
        }

        @Override
        public void close() {
            segments.close();
        }
    }
}
