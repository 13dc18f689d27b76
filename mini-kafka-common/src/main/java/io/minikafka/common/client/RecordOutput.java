package io.minikafka.common.client;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * Lets a listener write with a producer, although the two do not know each other. Applications do not implement or call it: they
 * pass the {@code TransactionalOutput} of {@code mini-kafka-producer}.
 *
 * @param <R> type of the records that a handler returns
 */
public interface RecordOutput<R> {
    /**
     * Checks the settings, and does not wait for a broker.
     *
     * @param connection the settings that all clients have
     */
    Writer<R> open(Map<String, Object> connection, String transactionalId);

    /** Threads: any thread may serialize, and one at a time may call the other methods. */
    interface Writer<R> {
        /** Throws if the record can never be written. */
        SerializedRecord serialize(R record);

        /**
         * Commits the records and the offsets in one transaction. After an exception, only the group's committed offsets tell whether it
         * has, and the next call begins a new transaction.
         */
        void commit(
                List<SerializedRecord> records,
                Map<TopicPartition, OffsetAndMetadata> offsets,
                ConsumerGroupMetadata member);

        void close();
    }
}
