package io.minikafka.producer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.SerializationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Sends records. Services that take this interface can be tested with a {@link MockProducer}.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public interface Producer<K, V> extends AutoCloseable {
    /** As {@link #send(ProducerRecord, Callback)}, without a callback. */
    CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record);

    /**
     * Puts a record into the buffer and returns. The record is sent as soon as waiting for others gains nothing, or after {@code linger.ms}. Waits
     * at most {@code max.block.ms} for a topic that is not known yet, and for memory in a full buffer. If the record names a
     * partition that does not appear within two seconds, it fails with UNKNOWN_TOPIC_OR_PARTITION. In a callback this
     * method does not wait, as {@link #sendAsync}.
     *
     * <p>Errors of the cluster fail the future with a {@link BrokerException}, and the callback gets the same one. Its code
     * is the broker's, or for example MESSAGE_TOO_LARGE for a record larger than {@code max.request.size}, or
     * REQUEST_TIMED_OUT if no broker was reached in time. After REQUEST_TIMED_OUT a record may still have been written.
     * Completing or cancelling the future does not stop the record.
     *
     * <p>Callbacks and dependent stages run on the producer's thread, and must not wait for a record. There, {@code join} and
     * {@code get} of this future and its stages throw instead of hanging. A future from {@link CompletableFuture#allOf} or
     * {@link CompletableFuture#anyOf} cannot do that, so continue it with {@code thenRun}.
     *
     * @param callback called before the future completes, see {@link Callback}; may be null
     * @throws SerializationException if key or value cannot be serialized
     * @throws IllegalStateException if the producer is closed, or has a {@code transactional.id} and no open transaction
     * @throws IllegalArgumentException if the partitioner returns a partition that does not exist
     * @throws InterruptException if the thread is interrupted while it waits
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record, Callback callback);

    /**
     * As {@link #send(ProducerRecord)}, but never waits, so that an event loop may call it. The
     * interceptors and serializers run on the calling thread. Records keep the order of the calls, also if both methods are used.
     *
     * <p>If the topic is not known yet, the record waits in the buffer for at most {@code delivery.timeout.ms}, and the partitioner
     * runs later, on another thread. So do not change a key or value object that your own partitioner reads. A record for a
     * partition that the broker does not know fails with UNKNOWN_TOPIC_OR_PARTITION.
     *
     * <p>With Mini Kafka's schema serializers, a record waits in the buffer for the id of a new schema. If the registry refuses the
     * schema, or the data does not fit the registered one, its future fails with a {@link SerializationException}.
     *
     * <p>If {@code buffer.memory} is exhausted, the returned future has already failed with a {@link BufferExhaustedException}.
     *
     * <p>The default implementation calls {@code send}, which suits only producers that never wait.
     */
    @NullMarked
    default CompletableFuture<RecordMetadata> sendAsync(ProducerRecord<K, V> record) {
        return send(record);
    }

    /**
     * Prepares a producer with a {@code transactional.id} for its first transaction: aborts what an earlier producer with
     * this id has left open, and fences that producer. Must be called once, before all other methods.
     *
     * <p>This method, {@link #commitTransaction} and {@link #abortTransaction} wait at most {@code max.block.ms}. After a
     * REQUEST_TIMED_OUT or an {@link InterruptException}, call the same method again.
     *
     * @throws ProducerFencedException if another producer has started since
     * @throws IllegalStateException without {@code transactional.id}, or if it was called before
     */
    void initTransactions();

    /**
     * Opens a transaction. All records that are sent until {@link #commitTransaction} belong to it.
     *
     * @throws IllegalStateException if a transaction is open, or before {@link #initTransactions}
     */
    void beginTransaction();

    /**
     * Adds the offsets of a consumer to the transaction. They are committed if the transaction is. From now on, the consumer
     * no longer commits automatically.
     *
     * @param offsets for each partition the offset of the next record to read
     * @param groupMetadata from {@code consumer.groupMetadata()}
     * @throws ProducerFencedException if another producer with the same {@code transactional.id} has started
     * @throws BrokerException for example STALE_MEMBER_EPOCH if the consumer has lost a partition; then abort
     * @throws IllegalStateException if no transaction is open
     */
    void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata);

    /**
     * Sends all records and commits the transaction. When it returns, readers with {@code read_committed} see all of it.
     *
     * @throws ProducerFencedException if another producer with the same {@code transactional.id} has started; then close
     *     this one
     * @throws BrokerException if a record or anything else has failed; then call {@link #abortTransaction}, after which the
     *     producer can begin a new transaction
     * @throws IllegalStateException if no transaction is open
     */
    void commitTransaction();

    /**
     * Aborts the transaction. Records that were not sent yet fail with TRANSACTION_ABORTABLE.
     *
     * @throws ProducerFencedException if another producer with the same {@code transactional.id} has started; then close
     *     this one
     * @throws IllegalStateException if no transaction is open
     */
    void abortTransaction();

    /**
     * Sends all buffered records without lingering. Returns when all records sent before are done: their callbacks have
     * returned and their futures are complete.
     *
     * @throws BrokerException once, for the first failed record that nobody has observed. A record is observed if it has a callback, or if
     *     {@code join}, {@code get}, {@code whenComplete}, {@code handle} or {@code exceptionally} was called on its future or on a stage
     *     of that. A transaction reports its failures in {@link #commitTransaction} instead
     * @throws InterruptException if the thread is interrupted; the records are still sent
     * @throws IllegalStateException in a callback, which would wait for itself
     */
    void flush();

    /**
     * Asks the broker for the partitions of a topic, and waits at most {@code max.block.ms}. The broker creates the topic if
     * it does not exist and automatic creation is on. For a topic that the producer knows, it returns the last known
     * partitions after a second without an answer, and immediately in a callback. So it does not show that a broker is up.
     *
     * @throws BrokerException if the name is invalid, or there is no answer in time
     */
    List<PartitionInfo> partitionsFor(String topic);

    /** The metrics of this producer under Kafka's names, as a read-only view. The default implementation has none. */
    @NullMarked
    default Map<MetricName, ? extends Metric> metrics() {
        return Map.of();
    }

    /** Closes and waits until all records are done, at most about {@code delivery.timeout.ms}. */
    @Override
    void close();

    /**
     * Accepts no more records, sends those in the buffer, and fails those that are not done after {@code timeout}.
     * Returns when all records are done and the I/O thread has ended. In a callback it returns at once, and the
     * producer closes after it. If the calling thread is interrupted, the remaining records fail and the interrupt flag
     * stays set. May be called again, for example with a shorter timeout.
     *
     * <p>An open transaction is aborted. If another thread waits for a commit or abort, that may finish within the timeout.
     *
     * @throws BrokerException as {@link #flush} does, after the producer has closed
     * @throws IllegalArgumentException if the timeout is negative. The producer then stays open
     */
    void close(Duration timeout);
}
