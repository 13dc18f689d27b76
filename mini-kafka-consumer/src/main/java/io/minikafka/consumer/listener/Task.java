package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One delivery of a record, from the poll to the end of its handler. */
final class Task<K extends @Nullable Object, V extends @Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private static final ClassValue<Boolean> HASHES_CONTENT = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                if (type.isArray() || type.getMethod("hashCode").getDeclaringClass() != Object.class) {
                    return true;
                }
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(e);
            }
            LOG.warn("{} does not override hashCode, so the listener treats all its keys as one key", type);
            return false;
        }
    };

    enum Outcome {
        UNFINISHED,
        HANDLED,
        SKIPPED,
        RELEASED
    }

    final ConsumerRecord<K, V> record;
    final long bytes;
    /** Equal for tasks that must not overlap. It has only the key's hash, because a handler may change the key. */
    final Object orderKey;

    // The buffer's lock guards the next three fields, and is held when the two after them are written.
    long sequence;
    boolean taken;

    @Nullable
    Thread thread; // while the handler runs

    volatile boolean cancelled; // no further attempt may begin
    volatile Outcome outcome = Outcome.UNFINISHED;
    volatile String reason = ""; // of the last failed attempt; written by the handler's thread

    Task(ConsumerRecord<K, V> record) {
        this.record = record;
        this.bytes = bytesOf(record);
        Object key = record.key();
        this.orderKey = key == null ? new Object() : List.of(record.topicPartition(), hashOf(key));
    }

    TopicPartition partition() {
        return record.topicPartition();
    }

    /** Leaves out the key and the value, which do not belong in a log. */
    @Override
    public String toString() {
        return partition() + " at offset " + record.offset();
    }

    private static int hashOf(Object key) {
        return HASHES_CONTENT.get(key.getClass()) ? Arrays.deepHashCode(new Object[] {key}) : 0;
    }

    private static long bytesOf(ConsumerRecord<?, ?> record) {
        long sum = Math.max(0L, record.serializedKeySize()) + Math.max(0L, record.serializedValueSize());
        for (Header header : record.headers()) {
            sum += header.key().length() + (header.value() == null ? 0L : header.value().length);
        }
        return sum;
    }
}
