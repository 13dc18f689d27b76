package io.minikafka.consumer.listener;

import io.minikafka.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Gets a record whose last retry has failed, before a {@link Listener} goes on without it. Runs on the handler's thread. */
@FunctionalInterface
public interface FailureHandler<K extends @Nullable Object, V extends @Nullable Object> {
    /**
     * Logs or saves the record.
     *
     * @param failure what the last attempt threw
     * @throws Exception to stop the listener instead; the record then stays unfinished
     */
    void handle(ConsumerRecord<K, V> record, Exception failure) throws Exception;
}
