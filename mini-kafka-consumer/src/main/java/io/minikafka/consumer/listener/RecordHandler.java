package io.minikafka.consumer.listener;

import io.minikafka.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Processes the records of a {@link Listener}. With a concurrency above 1, several threads call it at once. */
@FunctionalInterface
public interface RecordHandler<K extends @Nullable Object, V extends @Nullable Object> {
    /**
     * The record is finished when this method returns. It may come again after a crash or a rebalance.
     *
     * @throws Exception to have the record {@linkplain ListenerBuilder#retries retried}
     */
    void handle(ConsumerRecord<K, V> record) throws Exception;
}
