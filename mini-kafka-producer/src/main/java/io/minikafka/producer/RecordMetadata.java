package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;

/** The partition and offset of a record that was sent. Immutable. */
public final class RecordMetadata {
    /** The offset is unknown: with {@code acks=0}, or because the record was not written. */
    public static final long UNKNOWN_OFFSET = -1;
    /** The record failed before a partition was chosen. */
    public static final int UNKNOWN_PARTITION = -1;

    private final TopicPartition topicPartition;
    private final long offset;
    private final long timestamp;
    private final int serializedKeySize;
    private final int serializedValueSize;

    /** For tests; a producer creates its own. */
    public RecordMetadata(
            TopicPartition topicPartition,
            long offset,
            long timestamp,
            int serializedKeySize,
            int serializedValueSize) {
        this.topicPartition = topicPartition;
        this.offset = offset;
        this.timestamp = timestamp;
        this.serializedKeySize = serializedKeySize;
        this.serializedValueSize = serializedValueSize;
    }

    public String topic() {
        return topicPartition.topic();
    }

    public int partition() {
        return topicPartition.partition();
    }

    public boolean hasOffset() {
        return offset != UNKNOWN_OFFSET;
    }

    /** {@link #UNKNOWN_OFFSET} if the broker did not tell it. */
    public long offset() {
        return offset;
    }

    /** False if the record failed before it got a timestamp. */
    public boolean hasTimestamp() {
        return timestamp != RecordBatch.NO_TIMESTAMP;
    }

    /** In ms since the epoch: the record's own time, or the broker's if the topic has {@code LogAppendTime}. */
    public long timestamp() {
        return timestamp;
    }

    /** In bytes; -1 without a key. */
    public int serializedKeySize() {
        return serializedKeySize;
    }

    /** In bytes; -1 without a value. */
    public int serializedValueSize() {
        return serializedValueSize;
    }

    /** As Kafka prints it: {@code orders-0@42}. */
    @Override
    public String toString() {
        return topicPartition + "@" + offset;
    }
}
