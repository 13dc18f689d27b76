package io.minikafka.consumer.listener;

import io.minikafka.consumer.ConsumerRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns the records that a {@link Listener} writes {@linkplain ListenerBuilder#startExactlyOnce exactly once}. With a concurrency
 * above 1, several threads call it at once.
 *
 * @param <R> type of the returned records, a {@code ProducerRecord}
 */
@FunctionalInterface
public interface OutputHandler<K extends @Nullable Object, V extends @Nullable Object, R> {
    /**
     * May be called again for the same record after a failure or a rebalance. Only one call's result is written, but what a call
     * does by itself is not undone.
     *
     * @return any number of records, for any topics. Their byte arrays must not change afterwards
     * @throws Exception to have the record {@linkplain ListenerBuilder#retries retried}
     */
    List<R> handle(ConsumerRecord<K, V> record) throws Exception;
}
