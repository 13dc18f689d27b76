package io.minikafka.consumer.listener;

import io.minikafka.consumer.ConsumerRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Processes several records of a {@link Listener} at once. With a concurrency above 1, several threads call it at once. */
@FunctionalInterface
public interface BatchHandler<K extends @Nullable Object, V extends @Nullable Object> {
    /**
     * All records are finished when this method returns. They may come again after a crash or a rebalance.
     *
     * @param records one or more, of any partitions. Those of one key are in order. The list cannot be changed
     * @throws Exception to get each record again in a batch of its own, which is {@linkplain ListenerBuilder#retries retried}
     */
    void handle(List<ConsumerRecord<K, V>> records) throws Exception;
}
