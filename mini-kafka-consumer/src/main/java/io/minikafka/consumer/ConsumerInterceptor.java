package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sees, and may replace, the records that a consumer returns. The setting {@code interceptor.classes} names the classes,
 * which need a public constructor without arguments. They are called in that order, on the polling thread. The consumer
 * logs and ignores their exceptions, except those of {@link #configure}.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
@NullMarked
public interface ConsumerInterceptor<K extends @Nullable Object, V extends @Nullable Object> extends AutoCloseable {
    /** Called first, with all settings of the consumer, including unknown ones and {@code client.id}. */
    default void configure(Map<String, ?> configs) {}

    /**
     * Called before {@code poll} returns records or new positions. The result goes to the next interceptor, and finally to
     * the application. Records that it leaves out still count as consumed.
     */
    ConsumerRecords<K, V> onConsume(ConsumerRecords<K, V> records);

    /** Called after each successful commit, including automatic ones. */
    default void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    /** Called when the consumer closes, after its last commit. */
    @Override
    default void close() {}
}
