package io.minikafka.consumer.listener;

import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.listener.TappedDeserializer.Input;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns records into tasks. It tells keys apart by their bytes, as partitioning and compaction do. Deserialized keys cannot be
 * compared safely: two Java records with equal arrays are not equal.
 *
 * <p>Threads: the polling thread.
 */
final class Tasks<K extends @Nullable Object, V extends @Nullable Object> {
    /** Which records are handled one at a time, in order. */
    enum Order {
        PARTITION,
        KEY,
        NONE
    }

    private final Order order;
    private final boolean keepsOriginals;
    private final boolean hashes;
    private final TappedDeserializer<K> keys;
    private final TappedDeserializer<V> values;

    /** Without {@code hashes}, the hash of each readable record is 0. */
    Tasks(
            @Nullable Deserializer<K> keys,
            @Nullable Deserializer<V> values,
            Order order,
            boolean keepsOriginals,
            boolean hashes) {
        this.hashes = hashes;
        this.order = order;
        this.keepsOriginals = keepsOriginals;
        this.keys = new TappedDeserializer<>(
                keys, ConsumerConfig.KEY_DESERIALIZER, keepsOriginals, hashes || order == Order.KEY);
        this.values = new TappedDeserializer<>(values, ConsumerConfig.VALUE_DESERIALIZER, keepsOriginals, hashes);
    }

    Deserializer<K> keyDeserializer() {
        return keys;
    }

    Deserializer<V> valueDeserializer() {
        return values;
    }

    void load(ClientSettings settings) {
        keys.load(settings);
        values.load(settings);
    }

    void pollBegins() {
        keys.pollBegins();
        values.pollBegins();
    }

    Task<K, V> of(ConsumerRecord<K, V> record) {
        return new Task<>(record, orderKeyOf(record), keepsOriginals ? originalOf(record) : null, null);
    }

    /** A task that becomes a dead letter without a call of the handler. */
    Task<K, V> of(RecordDeserializationException failure) {
        Original original = new Original(
                bytesOf(failure.keyBuffer()),
                bytesOf(failure.valueBuffer()),
                failure.headers().toList());
        return new Task<>(standInFor(failure), new Object(), original, failure);
    }

    /** For a {@link Fingerprint}. Of a record that an interceptor has replaced, only the objects are known. */
    long hashOf(ConsumerRecord<K, V> record) {
        if (!hashes) {
            return 0;
        }
        Input key = keys.inputOf(record);
        Input value = values.inputOf(record);
        Input first = key != null ? key : value;
        return Fingerprint.hash(
                record.offset(),
                record.timestamp(),
                key != null ? key.checksum : Objects.hashCode(record.key()),
                value != null ? value.checksum : Objects.hashCode(record.value()),
                first != null ? first.headersHash : record.headers().toList().hashCode());
    }

    /** The same as for an owner that can read the record. */
    long hashOf(RecordDeserializationException failure) {
        return Fingerprint.hash(
                failure.offset(),
                failure.timestamp(),
                TappedDeserializer.checksumOf(bytesOf(failure.keyBuffer())),
                TappedDeserializer.checksumOf(bytesOf(failure.valueBuffer())),
                failure.headers().toList().hashCode());
    }

    /** The unreadable record without its key and value. */
    ConsumerRecord<K, V> standInFor(RecordDeserializationException failure) {
        return new ConsumerRecord<>(
                failure.topicPartition().topic(),
                failure.topicPartition().partition(),
                failure.offset(),
                failure.timestamp(),
                failure.timestampType(),
                sizeOf(failure.keyBuffer()),
                sizeOf(failure.valueBuffer()),
                null,
                null,
                failure.headers(),
                Optional.empty());
    }

    /** Two keys with the same checksum only wait for each other. */
    private Object orderKeyOf(ConsumerRecord<K, V> record) {
        if (order != Order.KEY) {
            return order == Order.PARTITION ? record.topicPartition() : new Object();
        }
        Input key = keys.inputOf(record);
        if (key == null && record.key() != null) {
            throw replaced(record, "the order of its key is", "a record with a key, or a concurrency of 1");
        }
        return key == null ? new Object() : List.of(record.topicPartition(), key.checksum);
    }

    private Original originalOf(ConsumerRecord<K, V> record) {
        Input key = keys.inputOf(record);
        Input value = values.inputOf(record);
        Input first = key != null ? key : value;
        if (first == null && (record.key() != null || record.value() != null)) {
            throw replaced(record, "the bytes for its dead letter are", "the record, or no deadLetters");
        }
        return new Original(
                key == null ? null : key.bytes,
                value == null ? null : value.bytes,
                first == null ? record.headers().toList() : first.headers);
    }

    private static IllegalStateException replaced(ConsumerRecord<?, ?> record, String unknown, String allowed) {
        return new IllegalStateException("an interceptor has replaced " + record.topicPartition() + " at offset "
                + record.offset() + ", so " + unknown
                + " unknown; allowed: a replacement that has the headers() object of "
                + allowed);
    }

    @SuppressWarnings("ByteBufferBackingArray") // the exception wraps whole arrays
    private static byte @Nullable [] bytesOf(@Nullable ByteBuffer buffer) {
        return buffer == null ? null : buffer.array();
    }

    private static int sizeOf(@Nullable ByteBuffer buffer) {
        return buffer == null ? ConsumerRecord.NULL_SIZE : buffer.remaining();
    }
}
