package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.DraftingSerializer.Draft;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.rpc.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A serialized record that waits for the metadata of its topic or the id of its schema, or behind a record that does.
 *
 * <p>Threads: the sending thread until it is among the {@link DeferredRecords}; then the event loop.
 */
final class DeferredRecord {
    final long timestamp;
    final List<Header> headers;
    final PartitionChooser.Choice partition;
    final SendFuture future;
    /** Why the registry has not given the id of its schema. */
    final Supplier<Optional<BrokerException>> schemaFailure;

    byte[] key;
    byte[] value;
    private CompletableFuture<UnaryOperator<byte[]>> keyFinisher; // null if the key is final
    private CompletableFuture<UnaryOperator<byte[]>> valueFinisher; // null if the value is final

    long acceptedNanos;
    /** Its share of {@code buffer.memory}, which is at least {@link #batchBytes}. */
    int chargedBytes;
    /** The metadata that was asked for after the record had been accepted; null before. */
    CompletableFuture<Cluster.Topic> metadata;
    /** Completes when the record is in a batch or has failed; null unless a flush waits for that. */
    CompletableFuture<Void> left;

    /** Copies the arrays, which the application may reuse. */
    DeferredRecord(
            long timestamp,
            Draft key,
            Draft value,
            List<Header> headers,
            PartitionChooser.Choice partition,
            Callback callback) {
        this.timestamp = timestamp;
        this.key = key.bytes == null ? null : key.bytes.clone();
        this.value = value.bytes == null ? null : value.bytes.clone();
        this.keyFinisher = key.finisher;
        this.valueFinisher = value.finisher;
        this.schemaFailure = value.finisher != null ? value.lastFailure : key.lastFailure;
        this.headers = headers;
        this.partition = partition;
        this.future = new SendFuture(
                timestamp,
                key.bytes == null ? -1 : key.bytes.length,
                value.bytes == null ? -1 : value.bytes.length,
                callback);
    }

    /** Whether the key or the value still lacks the id of its schema. */
    boolean isDraft() {
        return keyFinisher != null || valueFinisher != null;
    }

    /** What the record has to wait for before {@link #finish}; null if there is nothing. */
    CompletableFuture<?> missingSchema() {
        if (keyFinisher != null && !keyFinisher.isDone()) {
            return keyFinisher;
        }
        return valueFinisher != null && !valueFinisher.isDone() ? valueFinisher : null;
    }

    /** Makes key and value final, or throws the serializer's exception. */
    void finish() {
        key = finished(key, keyFinisher);
        value = finished(value, valueFinisher);
        keyFinisher = null;
        valueFinisher = null;
    }

    private static byte[] finished(byte[] bytes, CompletableFuture<UnaryOperator<byte[]>> finisher) {
        return finisher == null ? bytes : Futures.join(finisher).apply(bytes);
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
                result.succeed(written);
            } else {
                result.fail(chosen, failure);
            }
        };
    }
}
