package io.minikafka.broker.log;

import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.common.record.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The log of a partition, as the leader and the coordinator of a simulation use it. */
public interface SimulatedLog extends AutoCloseable {
    /** What a {@code read_committed} consumer gets at once: whole batches before the last stable offset. */
    record Fetched(List<ByteBuffer> batches, List<AbortedTransaction> aborted) {}

    /** Returns the offset after the batch. Throws a {@link io.minikafka.common.error.BrokerException} as the real log does. */
    long append(ByteBuffer batch, List<TransactionGuard> guards);

    /** Returns the offset up to which the log has to be on the disk, so that the marker is. */
    long appendMarker(TransactionMarker marker);

    Optional<TransactionGuard> guard(long producerId, short producerEpoch, int transactionVersion);

    List<OpenTransaction> openTransactions();

    Fetched fetch(long offset);

    long lastStableOffset();

    long endOffset();

    /** The records before this offset survive a power cut. */
    long durableOffset();

    void sync();

    /** Removes older records of the same keys, and aborted ones. */
    void compact();

    /** After {@code kill -9}: only what is in memory is lost. */
    void reopen();

    /** After a power cut: also lost are records that were not synced, but perhaps not all of them. */
    void reopenAfterPowerCut();

    @Override
    void close();
}
