package io.minikafka.broker.coordinator;

import io.minikafka.broker.log.StateLogReader;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The logs of an internal topic that this broker serves. Clients can read the topic but not write it. */
public final class InternalTopicLogs implements InternalTopic {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicLogs.class);

    private final TopicRegistry topics;
    private final PartitionLeaders leaders;
    private final String topic;
    private final InstantSource clock;
    private final String refusal;
    private final Set<TopicPartition> refused = new HashSet<>(); // at their last append; for the coordinator's owner

    /** @param refusal tells an operator what it means that the topic cannot be written */
    public InternalTopicLogs(
            TopicRegistry topics, PartitionLeaders leaders, String topic, InstantSource clock, String refusal) {

        this.topics = topics;
        this.leaders = leaders;
        this.topic = topic;
        this.clock = clock;
        this.refusal = refusal;
    }

    @Override
    public int partitionCount() {
        return topics.partitionCount(topic);
    }

    @Override
    public int leaderEpoch(int partition) {
        return topics.partition(Access.BROKER, AclOperation.READ, topic, partition)
                .leaderEpoch();
    }

    @Override
    public boolean isNew(int partition) {
        return topics.find(Access.BROKER, AclOperation.READ, topic, partition)
                .filter(led -> led.log().logEndOffset() == 0)
                .isPresent();
    }

    @Override
    public boolean isSynced() {
        return topics.replica(new TopicPartition(topic, 0))
                .filter(first -> first.log().config().flush().syncsEachCommit())
                .isPresent();
    }

    @Override
    public Optional<BrokerException> refusal(int partition) {
        try {
            topics.partition(Access.BROKER, AclOperation.READ, topic, partition);
            return Optional.empty();
        } catch (BrokerException e) { // names the leader
            return Optional.of(BrokerException.ofElement(ErrorCode.NOT_COORDINATOR, e.getMessage()));
        }
    }

    @Override
    public ShardLog log(int partition, int leaderEpoch) {
        return new Log(topics.partition(Access.BROKER, AclOperation.READ, topic, partition), leaderEpoch);
    }

    /** Clients of a coordinator do not expect the errors of a partition. */
    private static BrokerException ofCoordinator(BrokerException e) {
        ErrorCode code = switch (e.code()) {
            case NOT_LEADER_OR_FOLLOWER -> ErrorCode.NOT_COORDINATOR;
            case NOT_ENOUGH_REPLICAS -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
            default -> e.code();
        };
        return code == e.code() ? e : BrokerException.ofElement(code, e.getMessage());
    }

    private final class Log implements ShardLog {
        private final Partition partition;
        private final PartitionRole role; // for which the shard was loaded
        private final int leaderEpoch;
        private final StateLogReader reader;
        private int lastEpoch = RecordBatch.NO_LEADER_EPOCH; // of what was replayed
        private CompletableFuture<Void>
                synced; // null unless responses wait for an fsync that the flush policy does not demand

        Log(Partition partition, int leaderEpoch) {
            this.partition = partition;
            this.role = partition.role();
            this.leaderEpoch = leaderEpoch;
            this.reader = new StateLogReader(partition.log());
        }

        /** Up to the end of the log, so that a shard finds what it wrote before it was unloaded, settled or not. */
        @Override
        public boolean replay(BiConsumer<byte[], byte[]> keyAndValue) {
            return reader.read(batch -> replay(batch, keyAndValue));
        }

        private void replay(RecordBatch batch, BiConsumer<byte[], byte[]> keyAndValue) {
            lastEpoch = batch.partitionLeaderEpoch();
            try (RecordCursor records = batch.records()) {
                while (records.next()) {
                    keyAndValue.accept(records.key(), records.value());
                }
            }
        }

        @Override
        public void append(List<StateRecord> records) {
            RecordBatchBuilder batch = new RecordBatchBuilder(new byte[1024], Compression.NONE);
            long now = clock.millis();
            for (StateRecord record : records) {
                batch.append(now, record.key(), record.value().orElse(null), List.of());
            }
            ByteBuffer bytes = batch.build(0, RecordBatch.NO_LEADER_EPOCH, TimestampType.CREATE_TIME);
            try {
                requireEpoch();
                role.requireWritable(true);

                partition.append(bytes);
                refused.remove(partition.id());
            } catch (BrokerException e) {
                BrokerException answer = ofCoordinator(e);
                if (answer.code() != ErrorCode.NOT_COORDINATOR && refused.add(partition.id())) {
                    LOG.warn("{}: {}", refusal, e.getMessage());
                }
                throw answer;
            }
        }

        /** A shard that is going to be replaced does not know what another leader has written meanwhile. */
        private void requireEpoch() {
            if (partition.isReplicated() && partition.leaderEpoch() != leaderEpoch) {
                throw BrokerException.ofElement(
                        ErrorCode.NOT_COORDINATOR,
                        partition.id() + " is in leader epoch " + partition.leaderEpoch() + ", no longer in "
                                + leaderEpoch);
            }
        }

        @Override
        public void sync() {
            synced = partition.whenSafe(role, partition.log().logEndOffset(), Safety.SYNC);
        }

        @Override
        public CompletableFuture<Void> settled() {
            CompletableFuture<Void> safe =
                    partition.whenSafe(role, partition.log().logEndOffset(), Safety.REPLICAS);
            if (synced != null) {
                safe = CompletableFuture.allOf(safe, synced);
                synced = synced.isDone() ? null : synced;
            }
            return safe.handle((committed, failure) -> {
                if (failure != null) {
                    throw ofCoordinator(BrokerException.of(failure));
                }
                return null;
            });
        }

        @Override
        public boolean hasLostRecords() {
            return leaders.lossyEpoch(partition.id()) > lastEpoch
                    || (!partition.isReplicated() && partition.log().hasLostRecords());
        }

        @Override
        public void requireLease() {
            try {
                role.requireWritable(false);
            } catch (BrokerException e) {
                throw ofCoordinator(e);
            }
        }

        @Override
        public boolean syncsEachAppend() {
            return partition.log().config().flush().syncsEachCommit();
        }

        @Override
        public boolean isReplicated() {
            return partition.isReplicated();
        }

        @Override
        public int leaderEpoch() {
            return leaderEpoch;
        }
    }
}
