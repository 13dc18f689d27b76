package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** One delivery of a record, from the poll to the end of its handler. */
final class Task<K extends @Nullable Object, V extends @Nullable Object> {
    enum Outcome {
        UNFINISHED,
        HANDLED,
        SKIPPED,
        RELEASED
    }

    final ConsumerRecord<K, V> record;
    final long bytes;
    /** Equal for tasks that must not overlap. */
    final Object orderKey;

    // The buffer's lock guards the next three fields, and is held when the two after them are written.
    long sequence;
    boolean taken;

    @Nullable
    Thread thread; // while the handler runs

    volatile boolean cancelled; // no further attempt may begin
    volatile Outcome outcome = Outcome.UNFINISHED;
    volatile String reason = ""; // of the last failed attempt; written by the handler's thread

    Task(ConsumerRecord<K, V> record, Object orderKey) {
        this.record = record;
        this.bytes = bytesOf(record);
        this.orderKey = orderKey;
    }

    TopicPartition partition() {
        return record.topicPartition();
    }

    /** Leaves out the key and the value, which do not belong in a log. */
    @Override
    public String toString() {
        return partition() + " at offset " + record.offset();
    }

    private static long bytesOf(ConsumerRecord<?, ?> record) {
        long sum = Math.max(0L, record.serializedKeySize()) + Math.max(0L, record.serializedValueSize());
        for (Header header : record.headers()) {
            sum += header.key().length() + (header.value() == null ? 0L : header.value().length);
        }
        return sum;
    }
}
