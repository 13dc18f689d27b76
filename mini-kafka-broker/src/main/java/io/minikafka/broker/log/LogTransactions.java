package io.minikafka.broker.log;

import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The transactions in a log, and the producers that it knows. While a start still reads them from the log, every method but
 * {@link #lastStableOffset} is refused with LEADER_NOT_AVAILABLE.
 *
 * <p>Threads: any.
 */
public final class LogTransactions {
    private final TopicPartition partition;
    private final LogWriter writer;
    private final LogDurability durability;
    private final InstantSource ageClock;
    private volatile Boolean hadMarkers; // null until somebody asks; any thread writes it

    LogTransactions(TopicPartition partition, LogWriter writer, LogDurability durability, InstantSource ageClock) {
        this.partition = partition;
        this.writer = writer;
        this.durability = durability;
        this.ageClock = ageClock;
    }

    /**
     * What the next append of this producer needs if it begins a transaction; empty if one is open in this epoch. To be taken
     * before the coordinator is asked whether the partition belongs to the transaction.
     *
     * @param transactionVersion 1 or 2, see {@link TransactionMarker}
     */
    public Optional<TransactionGuard> guard(long producerId, short producerEpoch, int transactionVersion) {
        return writer.inProducers(
                states -> states.transactionGuard(producerId, producerEpoch, transactionVersion, ageClock.millis()));
    }

    /**
     * Ends a producer's transaction. Writes a control batch if the log has an open transaction. Otherwise the transaction has no
     * records here, or the marker is repeated, which is no error. In a cluster, only a repeated marker is left out.
     *
     * @return the marker is on disk when all records before this offset are
     * @throws BrokerException KAFKA_STORAGE_ERROR; INVALID_PRODUCER_EPOCH if the producer has gone on;
     *     TRANSACTION_COORDINATOR_FENCED if a later coordinator has written a marker
     */
    public long append(TransactionMarker marker, int leaderEpoch) {
        Optional<AppendResult> written = writer.append(marker, leaderEpoch);
        long endOffset = written.map(result -> result.lastOffset() + 1)
                .orElseGet(() -> writer.view().logEndOffset());
        if (written.isPresent()) {
            durability.appended(endOffset);
        }
        return endOffset;
    }

    /** The transactions without a marker, by first offset. */
    public List<OpenTransaction> open() {
        requireKnown();
        return writer.view().open().open();
    }

    /** The producers that have an open transaction. */
    public List<ActiveProducer> inTransaction() {
        return producers().stream().filter(producer -> producer.openFrom() >= 0).toList();
    }

    /** What the log remembers of each producer. */
    public List<ActiveProducer> producers() {
        requireKnown();
        List<ActiveProducer> producers = new ArrayList<>();
        writer.inProducers(states -> {
            states.forEach(state -> producers.add(state.describe()));
            return null;
        });
        return producers;
    }

    public MarkerIndex markers() {
        return writer.markers;
    }

    /** From this offset on, each offset has a record or one of the {@link #markers}, as far as the log remembers its producers. */
    public long countedFrom() {
        if (hadMarkers == null) {
            hadMarkers = producers().stream().anyMatch(producer -> producer.coordinatorEpoch() >= 0);
        }
        return Math.max(
                hadMarkers ? writer.markers.firstOffset : 0,
                writer.context.gaps().cleanedUpTo(partition));
    }

    /** A write was refused, and the next batch of its producer must not overtake its retry. */
    public void expectRetries() {
        writer.expectRetries();
    }

    /** See {@code ProducerStates.makeRoom}. */
    void makeRoom(long silenceMs, int kept) {
        writer.inProducers(states -> {
            states.makeRoom(silenceMs, kept, ageClock.millis());
            return null;
        });
    }

    public void requireKnown() {
        writer.view().open().requireKnown(partition);
    }

    /**
     * The offset up to which {@code read_committed} consumers may read: the first offset of an open transaction, or else the
     * high watermark. The log's start while the open transactions are not known.
     */
    public long lastStableOffset(long highWatermark) {
        return writer.view().lastStableOffset(highWatermark);
    }
}
