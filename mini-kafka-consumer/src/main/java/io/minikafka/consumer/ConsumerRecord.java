package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Headers;
import io.minikafka.common.record.TimestampType;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A record with its deserialized key and value. Immutable, except the headers. */
public final class ConsumerRecord<K, V> {
    /** The size of a missing key or value. */
    public static final int NULL_SIZE = -1;

    private final TopicPartition partition;
    private final long offset;
    private final long timestamp;
    private final TimestampType timestampType;
    private final int serializedKeySize;
    private final int serializedValueSize;
    private final Headers headers;
    private final K key;
    private final V value;
    private int leaderEpoch = -1; // set before the application gets the record
    private short deliveryCount; // set before the application gets the record; 0 outside a share group

    /** For tests: without timestamp, sizes and headers. */
    public ConsumerRecord(String topic, int partition, long offset, K key, V value) {
        this(topic, partition, offset, -1, key, value);
    }

    /** For tests: without sizes. A test may add headers to {@link #headers}. */
    public ConsumerRecord(String topic, int partition, long offset, long timestamp, K key, V value) {
        this(
                new TopicPartition(topic, partition),
                offset,
                timestamp,
                TimestampType.CREATE_TIME,
                NULL_SIZE,
                NULL_SIZE,
                new Headers(),
                key,
                value);
    }

    /** For interceptors that replace a record, and for tests. */
    @NullMarked
    @SuppressWarnings("TooManyParameters") // Kafka's signature
    public ConsumerRecord(
            String topic,
            int partition,
            long offset,
            long timestamp,
            TimestampType timestampType,
            int serializedKeySize,
            int serializedValueSize,
            K key,
            V value,
            Headers headers,
            Optional<Integer> leaderEpoch) {
        this(
                new TopicPartition(topic, partition),
                offset,
                timestamp,
                timestampType,
                serializedKeySize,
                serializedValueSize,
                Objects.requireNonNull(headers, "headers"),
                key,
                value);
        this.leaderEpoch = leaderEpoch.orElse(-1);
    }

    @SuppressWarnings("TooManyParameters") // saves an object for each record
    ConsumerRecord(
            TopicPartition partition,
            long offset,
            long timestamp,
            TimestampType timestampType,
            int serializedKeySize,
            int serializedValueSize,
            Headers headers,
            K key,
            V value) {
        this.partition = partition;
        this.offset = offset;
        this.timestamp = timestamp;
        this.timestampType = timestampType;
        this.serializedKeySize = serializedKeySize;
        this.serializedValueSize = serializedValueSize;
        this.headers = headers;
        this.key = key;
        this.value = value;
    }

    public String topic() {
        return partition.topic();
    }

    public int partition() {
        return partition.partition();
    }

    public TopicPartition topicPartition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    /** In ms since the epoch; {@link #timestampType} says whose clock. */
    public long timestamp() {
        return timestamp;
    }

    public TimestampType timestampType() {
        return timestampType;
    }

    /** In bytes; {@link #NULL_SIZE} without a key. */
    public int serializedKeySize() {
        return serializedKeySize;
    }

    /** In bytes; {@link #NULL_SIZE} without a value. */
    public int serializedValueSize() {
        return serializedValueSize;
    }

    /** The headers. Changes are only seen in this object. */
    public Headers headers() {
        return headers;
    }

    /** Null if the record has none. */
    public K key() {
        return key;
    }

    /** Null if the record has none: a tombstone. */
    public V value() {
        return value;
    }

    /** The epoch of the leader that appended this record, if it is known. */
    @NullMarked
    public Optional<Integer> leaderEpoch() {
        return leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch);
    }

    ConsumerRecord<K, V> inEpoch(int epoch) {
        leaderEpoch = epoch;
        return this;
    }

    /** How often a share group has delivered this record, this time included. Empty for other consumers. */
    public Optional<Short> deliveryCount() {
        return deliveryCount == 0 ? Optional.empty() : Optional.of(deliveryCount);
    }

    ConsumerRecord<K, V> delivered(int count) {
        deliveryCount = (short) count;
        return this;
    }

    @Override
    public String toString() {
        return "ConsumerRecord(" + partition + " at offset " + offset + ", timestamp " + timestamp + " ("
                + timestampType + "), key " + key + ", value " + value + ")";
    }
}
