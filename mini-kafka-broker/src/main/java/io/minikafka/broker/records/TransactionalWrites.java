package io.minikafka.broker.records;

import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.transaction.ProducerIdAndEpoch;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the writes of one request begin transactions. The coordinator is asked once for all partitions in which the producer
 * has no open transaction yet: {@link #join} has each element {@link #add} its partition, before any is written.
 *
 * <p>Threads: one after the other, the client's event loop first.
 */
public final class TransactionalWrites {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionalWrites.class);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** For requests without a transactional id. Transactional batches are refused. */
    public static final TransactionalWrites NONE =
            new TransactionalWrites(null, Optional.empty(), "", TransactionVersion.V2);

    private final Access access; // null without a coordinator
    private final Optional<TransactionEntry> coordinator;
    private final String transactionalId;
    private final TransactionVersion version;
    private final Map<Partition, TransactionGuard> guards = new HashMap<>();
    private Optional<BrokerException> refusal = Optional.empty(); // for all partitions that have a guard

    /** @throws BrokerException {@link ErrorCode#TRANSACTIONAL_ID_AUTHORIZATION_FAILED} */
    public TransactionalWrites(
            Access access, TransactionEntry coordinator, String transactionalId, TransactionVersion version) {
        this(access, Optional.of(coordinator), transactionalId, version);
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId);
    }

    private TransactionalWrites(
            Access access, Optional<TransactionEntry> coordinator, String transactionalId, TransactionVersion version) {
        this.access = access;
        this.coordinator = coordinator;
        this.transactionalId = transactionalId;
        this.version = version;
    }

    /** Takes the producer from the first batch. */
    public void add(Partition partition, ByteBuffer batches) {
        try {
            RecordBatch first = RecordBatch.at(batches, 0);
            if (first.isTransactional()) {
                add(partition, new ProducerIdAndEpoch(first.producerId(), first.producerEpoch()));
            }
        } catch (BrokerException e) {
            LOG.debug("The write is going to say this, too", e);
        }
    }

    void add(Partition partition, ProducerIdAndEpoch producer) {
        try {
            partition
                    .transactions()
                    .guard(producer.producerId(), producer.producerEpoch(), version.number())
                    .ifPresent(guard -> guards.put(partition, guard));
        } catch (BrokerException e) {
            LOG.debug("The write is going to say this, too", e);
        }
    }

    /** Completes when the coordinator has answered, also if it refuses. Never fails. */
    CompletableFuture<Void> join(List<? extends PartitionWrites.Element> elements) {
        if (coordinator.isPresent()) {
            elements.forEach(element -> element.addTo(this));
        }
        if (guards.isEmpty()) {
            return DONE;
        }
        List<ProducerIdAndEpoch> producers = guards.values().stream()
                .map(guard -> new ProducerIdAndEpoch(guard.producerId(), guard.producerEpoch()))
                .distinct()
                .toList();
        if (producers.size() > 1) { // the coordinator would confirm only one of them
            refusal = Optional.of(new BrokerException(
                    ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                    "one request of transactional id " + transactionalId + " has batches of " + producers
                            + "; allowed: one producer"));
            return DONE;
        }
        TransactionSender sender = new TransactionSender(transactionalId, producers.get(0), version);
        List<TransactionPartition> partitions =
                guards.keySet().stream().map(TransactionPartition::of).toList();
        return enter(sender, partitions, TransactionEntry.MAX_ENTRIES).handle((done, failure) -> {
            refusal = Optional.ofNullable(failure).map(TransactionalWrites::refusal);
            return null;
        });
    }

    private CompletableFuture<Void> enter(
            TransactionSender sender, List<TransactionPartition> partitions, int attempts) {
        return coordinator
                .orElseThrow()
                .enter(access, sender, partitions)
                .thenCompose(
                        entered -> attempts > 1 && version == TransactionVersion.V2 && renewGuards(sender.producer())
                                ? enter(sender, partitions, attempts - 1)
                                : DONE);
    }

    /** Returns whether a marker has outdated one of them. */
    private boolean renewGuards(ProducerIdAndEpoch producer) {
        Map<Partition, TransactionGuard> before = Map.copyOf(guards);
        before.keySet().forEach(partition -> add(partition, producer));
        return !guards.equals(before);
    }

    /** Whether the writes need a sync, whatever the flush policy of their topics. */
    boolean needSync() {
        return coordinator.isPresent() && coordinator.get().syncsAllPartitions();
    }

    /** The leader of a partition says INVALID_PRODUCER_EPOCH where the coordinator says PRODUCER_FENCED. */
    private static BrokerException refusal(Throwable failure) {
        BrokerException refused = BrokerException.of(failure);
        return refused.code() == ErrorCode.PRODUCER_FENCED
                ? new BrokerException(ErrorCode.INVALID_PRODUCER_EPOCH, refused.getMessage(), refused)
                : refused;
    }

    void check(Partition partition, RecordBatch batch) {
        if (batch.isTransactional() && coordinator.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_RECORD,
                    "a transactional batch for " + partition.id() + " in a request without transactional id");
        }
    }

    /**
     * What an append to the partition needs.
     *
     * @throws BrokerException if the coordinator has refused the partition
     */
    List<TransactionGuard> guards(Partition partition) {
        TransactionGuard guard = guards.get(partition);
        if (guard != null && refusal.isPresent()) {
            throw refusal.get();
        }
        return guard == null ? List.of() : List.of(guard);
    }
}
