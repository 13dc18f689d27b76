package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.RecordDeserializationException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One delivery of a record, from the poll to the end of its last attempt. */
final class Task<K extends @Nullable Object, V extends @Nullable Object> {
    /** How an attempt ends. */
    enum Outcome {
        /** No further attempt follows, because the task is cancelled. */
        UNFINISHED,
        /** The next attempt follows after the backoff. */
        RETRY,
        /** A batch has failed, so each of its records is tried alone. */
        SPLIT,
        HANDLED,
        SKIPPED,
        DEAD_LETTER,
        RELEASED;

        boolean finishes() {
            return this != UNFINISHED && this != RETRY && this != SPLIT;
        }
    }

    /** Has neither key nor value if the record is unreadable. */
    final ConsumerRecord<K, V> record;
    /** Only a listener with dead letters keeps it. */
    final @Nullable Original original;

    final @Nullable RecordDeserializationException unreadable;
    final long bytes;
    /** Equal for tasks that must not overlap. */
    final Object orderKey;

    final long readNanos = System.nanoTime();
    /** For a {@link Fingerprint}: the running sum of its partition before this record. Only the polling thread uses it. */
    long sumBefore;

    /** Null unless the listener processes exactly once. Set before the task is in the buffer. */
    @Nullable
    Results results;
    /** Written by the handler's thread before the task is finished. */
    List<SerializedRecord> outputs = List.of();

    // The buffer's lock guards these fields. While the task is taken, its handler's thread uses the last two without
    // the lock.
    long sequence;
    boolean taken;
    boolean isHeld; // its partition's results have no room
    long resultBytes;
    boolean isAlone; // it is not part of a larger batch
    boolean wasTaken;
    long firstTakenNanos;
    long dueNanos; // of the retry
    long failures;
    long backoffNanos;

    // The buffer's lock is held when the next three fields are written.
    volatile boolean cancelled; // no further attempt may begin
    volatile boolean tried; // a handler has got it, other than in a batch that was split
    volatile Outcome outcome = Outcome.UNFINISHED; // changes only when the task is finished
    volatile String reason = ""; // of the last failed attempt; written by the handler's thread

    Task(
            ConsumerRecord<K, V> record,
            Object orderKey,
            @Nullable Original original,
            @Nullable RecordDeserializationException unreadable) {
        this.record = record;
        this.original = original;
        this.unreadable = unreadable;
        this.bytes = Math.max(0L, record.serializedKeySize())
                + Math.max(0L, record.serializedValueSize())
                + bytesOf(record.headers());
        this.orderKey = orderKey;
        this.isAlone = unreadable != null;
    }

    TopicPartition partition() {
        return record.topicPartition();
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    /** An identity hash would cost a call into the virtual machine for each record. */
    @Override
    public int hashCode() {
        return Long.hashCode(record.offset());
    }

    /** Leaves out the key and the value, which do not belong in a log. */
    @Override
    public String toString() {
        return partition() + " at offset " + record.offset();
    }

    static long bytesOf(Headers headers) {
        long sum = 0;
        for (int i = 0; i < headers.size(); i++) {
            Header header = headers.get(i);
            sum += header.key().length() + (header.value() == null ? 0L : header.value().length);
        }
        return sum;
    }
}
