package io.minikafka.broker.transaction;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends transactions in the partitions that this broker leads. Threads: any.
 *
 * @param ageClock by which the logs say since when a transaction is open
 */
public record LocalPartitions(TopicRegistry topics, GroupCoordinator groups, InstantSource ageClock)
        implements MarkerWriter, OpenTransactionCheck.Partitions {
    private static final Logger LOG = LoggerFactory.getLogger(LocalPartitions.class);
    private static final Duration LONG = Duration.ofSeconds(10);

    @Override
    public CompletableFuture<Void> write(TransactionPartition to, TransactionMarker marker) {
        if (to.topic().equals(TopicNames.CONSUMER_OFFSETS)) {
            return groups.transactions.end(to.partition(), marker);
        }
        try {
            return write(find(to), marker);
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Partition find(TransactionPartition partition) {
        return topics.partition(
                Access.BROKER,
                AclOperation.WRITE,
                new TopicPartition(partition.topic(), partition.partition()),
                Optional.of(partition.topicId()));
    }

    private CompletableFuture<Void> write(Partition partition, TransactionMarker marker) {
        PartitionRole role = partition.role();
        role.requireWritable(true);
        long endOffset = partition.appendMarker(marker);
        return partition.whenSafe(role, endOffset, needsSync(partition) ? Safety.SYNC : Safety.REPLICAS);
    }

    /** A single broker that syncs its decisions must not lose their markers, whatever the flush policy of the topic. */
    private boolean needsSync(Partition partition) {
        return !partition.isReplicated()
                && topics.replica(new TopicPartition(TopicNames.TRANSACTION_STATE, 0))
                        .filter(state -> state.log().config().flush().syncsEachCommit())
                        .isPresent();
    }

    /**
     * Makes sure that this broker knows the topics. If it misses one of them later, that was deleted.
     *
     * @throws BrokerException COORDINATOR_NOT_AVAILABLE if the metadata of another broker are newer
     */
    public void requireKnown(Collection<TransactionPartition> partitions) {
        for (TransactionPartition partition : partitions) {
            if (!topics.topicId(partition.topic()).equals(Optional.of(partition.topicId()))) {
                throw new BrokerException(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "this broker does not know the topic of " + partition + " yet");
            }
        }
    }

    /** Also true while it is not known, because a start still reads a log. */
    public boolean mayHaveOpenTransactions() {
        for (Partition partition : ownPartitions()) {
            long highWatermark = partition.highWatermark();
            if (partition.transactions().lastStableOffset(highWatermark) < highWatermark) {
                return true;
            }
        }
        return false;
    }

    /**
     * The partitions whose transactions this broker may end. A follower may not have copied a marker yet, and its report could make the
     * coordinator abort the producer's next transaction. The transactions in mirrored partitions are those of the source, which ends them.
     */
    private List<Partition> ownPartitions() {
        return topics.partitions().stream()
                .filter(partition -> topics.leads(partition) && !partition.isMirrored())
                .toList();
    }

    /** For how long a transaction has been open here, whether a coordinator knows it or not; 0 if there is none. */
    public CompletableFuture<Long> oldestOpenMs() {
        return open(Duration.ZERO).thenApply(all -> {
            long nowMs = ageClock.millis();
            return all.stream()
                    .mapToLong(open -> nowMs - open.transaction().sinceMs())
                    .reduce(0, Math::max);
        });
    }

    @Override
    public CompletableFuture<List<OpenTransactionCheck.Found>> openForLong() {
        return open(LONG);
    }

    private CompletableFuture<List<OpenTransactionCheck.Found>> open(Duration atLeast) {
        return groups.transactions
                .open(atLeast)
                .thenApply(inOffsets -> open(inOffsets, ageClock.millis() - atLeast.toMillis()));
    }

    private List<OpenTransactionCheck.Found> open(Map<Integer, List<OpenTransaction>> inOffsets, long latestMs) {
        List<OpenTransactionCheck.Found> found = new ArrayList<>();
        inOffsets.forEach((number, all) -> {
            TransactionPartition partition = TransactionPartition.of(
                    topics.partition(Access.BROKER, AclOperation.READ, TopicNames.CONSUMER_OFFSETS, number));
            all.forEach(open -> found.add(new OpenTransactionCheck.Found(partition, open)));
        });
        for (Partition partition : ownPartitions()) {
            try {
                for (OpenTransaction open : partition.transactions().open()) {
                    if (open.sinceMs() <= latestMs) {
                        found.add(new OpenTransactionCheck.Found(TransactionPartition.of(partition), open));
                    }
                }
            } catch (BrokerException e) {
                LOG.debug("{}: its open transactions are found later", partition.id(), e);
            }
        }
        return found;
    }

    /** Finds the open transaction of a producer in one partition. Fails with INVALID_TXN_STATE if there is none. */
    public CompletableFuture<OpenTransactionCheck.Found> findOpen(Access access, TopicPartition in, long producerId) {
        Partition partition = topics.partition(access, AclOperation.WRITE, in);
        partition.requireNotMirrored();
        partition.transactions().requireKnown();
        TransactionPartition id = TransactionPartition.of(partition);
        return open(Duration.ZERO)
                .thenApply(all -> all.stream()
                        .filter(open -> open.partition().equals(id)
                                && open.transaction().producerId() == producerId)
                        .findFirst()
                        .orElseThrow(() -> new BrokerException(
                                ErrorCode.INVALID_TXN_STATE,
                                "producer " + producerId + " has no open transaction in " + in)));
    }

    @Override
    public CompletableFuture<Void> end(OpenTransactionCheck.Found open, TransactionMarker marker) {
        if (open.partition().topic().equals(TopicNames.CONSUMER_OFFSETS)) {
            return groups.transactions.end(open.partition().partition(), open.transaction(), marker);
        }
        try {
            Partition partition = find(open.partition());
            return partition.transactions().open().contains(open.transaction())
                    ? write(partition, afterAllCoordinatorsOf(partition, marker))
                    : CompletableFuture.completedFuture(null);
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The producer may have had a coordinator with a higher epoch, for example in Apache Kafka, which has written this log. */
    private static TransactionMarker afterAllCoordinatorsOf(Partition partition, TransactionMarker marker) {
        int latestEpoch = partition.transactions().producers().stream()
                .filter(producer -> producer.producerId() == marker.producerId())
                .mapToInt(ActiveProducer::coordinatorEpoch)
                .reduce(marker.coordinatorEpoch(), Math::max);
        return new TransactionMarker(
                marker.producerId(),
                marker.producerEpoch(),
                marker.committed(),
                latestEpoch,
                marker.transactionVersion());
    }
}
