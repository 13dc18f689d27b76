package io.minikafka.producer;

import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import java.util.List;
import java.util.Objects;

/** A record to send. Immutable, except the headers. Key and value must not change until {@code send} has returned. */
public final class ProducerRecord<K, V> {
    private static final Headers SENT_WITHOUT_HEADERS = new Headers().setReadOnly();

    private final String topic;
    private final Integer partition;
    private final Long timestamp;
    private final K key;
    private final V value;
    private Headers headers; // null until it is needed

    /**
     * @param partition null lets the partitioner choose
     * @param timestamp in ms since the epoch; null for the time of sending
     * @param key may be null
     * @param value may be null, which deletes the key in a compacted topic
     * @param headers null for none
     * @throws IllegalArgumentException if the topic is null, or the partition or timestamp is negative
     */
    public ProducerRecord(String topic, Integer partition, Long timestamp, K key, V value, Iterable<Header> headers) {
        if (topic == null) {
            throw new IllegalArgumentException("topic is null");
        }
        if (partition != null && partition < 0) {
            throw new IllegalArgumentException(
                    "partition " + partition + " of topic " + topic + " is negative; null lets the partitioner choose");
        }
        if (timestamp != null && timestamp < 0) {
            throw new IllegalArgumentException("timestamp " + timestamp + " for topic " + topic
                    + " is negative; null stands for the time of sending");
        }
        this.topic = topic;
        this.partition = partition;
        this.timestamp = timestamp;
        this.key = key;
        this.value = value;
        this.headers = headers == null ? null : Headers.copyOf(headers);
    }

    public ProducerRecord(String topic, Integer partition, Long timestamp, K key, V value) {
        this(topic, partition, timestamp, key, value, null);
    }

    public ProducerRecord(String topic, Integer partition, K key, V value, Iterable<Header> headers) {
        this(topic, partition, null, key, value, headers);
    }

    public ProducerRecord(String topic, Integer partition, K key, V value) {
        this(topic, partition, null, key, value, null);
    }

    public ProducerRecord(String topic, K key, V value) {
        this(topic, null, null, key, value, null);
    }

    public ProducerRecord(String topic, V value) {
        this(topic, null, null, null, value, null);
    }

    public String topic() {
        return topic;
    }

    /** Null if the partitioner chooses. */
    public Integer partition() {
        return partition;
    }

    /** In ms since the epoch; null for the time of sending. */
    public Long timestamp() {
        return timestamp;
    }

    /** Null if there is none. */
    public K key() {
        return key;
    }

    /** Null if there is none. */
    public V value() {
        return value;
    }

    /** The headers, which can be changed until the record is sent. */
    public Headers headers() {
        if (headers == null) {
            headers = new Headers();
        }
        return headers;
    }

    /** A copy that can be changed, also after the record was sent. */
    Headers copyOfHeaders() {
        return headers == null || headers.isEmpty() ? new Headers() : Headers.copyOf(headers);
    }

    /** An equal record, but for the headers, which it does not copy. */
    ProducerRecord<K, V> withHeaders(Headers other) {
        ProducerRecord<K, V> record = new ProducerRecord<>(topic, partition, timestamp, key, value);
        record.headers = other;
        return record;
    }

    /** The headers to send. They can no longer be changed. */
    List<Header> freezeHeaders() {
        if (headers == null) {
            headers = SENT_WITHOUT_HEADERS;
            return List.of();
        }
        headers.setReadOnly();
        return headers.toList();
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof ProducerRecord)) {
            return false;
        }
        ProducerRecord<?, ?> that = (ProducerRecord<?, ?>) other;
        return topic.equals(that.topic)
                && Objects.equals(partition, that.partition)
                && Objects.equals(timestamp, that.timestamp)
                && Objects.equals(key, that.key)
                && Objects.equals(value, that.value)
                && headers().equals(that.headers());
    }

    @Override
    public int hashCode() {
        return Objects.hash(topic, partition, timestamp, key, value, headers());
    }

    @Override
    public String toString() {
        return "ProducerRecord(topic=" + topic + ", partition=" + partition + ", timestamp=" + timestamp + ", key="
                + key + ", value=" + value + ", headers=" + headers() + ")";
    }
}
