package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatchBuilder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;

/**
 * A serialized record that waits for the metadata of its topic, or behind a record that does.
 *
 * <p>Threads: the sending thread until it is among the {@link DeferredRecords}; then the event loop.
 */
final class DeferredRecord {
    final long timestamp;
    final byte[] key;
    final byte[] value;
    final List<Header> headers;
    /** Returns the partition for the topic's number of partitions. If the record names its partition, that may not exist. */
    final IntUnaryOperator partition;

    final SendFuture future;

    long acceptedNanos;
    /** Its share of {@code buffer.memory}, which is at least {@link #batchBytes}. */
    int chargedBytes;
    /** The metadata that was asked for after the record had been accepted; null before. */
    CompletableFuture<Cluster.Topic> metadata;
    /** Completes when the record is in a batch or has failed; null unless a flush waits for that. */
    CompletableFuture<Void> left;

    /** Keeps the arrays. */
    DeferredRecord(
            long timestamp,
            byte[] key,
            byte[] value,
            List<Header> headers,
            IntUnaryOperator partition,
            Callback callback) {
        this.timestamp = timestamp;
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.partition = partition;
        this.future =
                new SendFuture(timestamp, key == null ? -1 : key.length, value == null ? -1 : value.length, callback);
    }

    /** The size of a batch with this record alone. */
    int batchBytes() {
        return RecordBatchBuilder.sizeUpperBound(key, value, headers);
    }

    /** Passes the result of the record's batch on to {@link #future}. */
    Callback completion(TopicPartition chosen) {
        SendFuture result = future; // the callback must not keep key and value alive
        return (written, failure) -> {
            if (failure == null) {
                result.succeed(chosen, written.offset(), written.timestamp());
            } else {
                result.fail(chosen, failure);
            }
        };
    }
}
