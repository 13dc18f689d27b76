package io.minikafka.producer;

import io.minikafka.common.record.Headers;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sees each record before it is serialized, and the result of sending it. Name the class in {@code interceptor.classes}; it needs a
 * public constructor without arguments. Interceptors run in the order of that list. The producer logs their exceptions and goes on,
 * except for those of {@link #configure}.
 *
 * <p>Threads: all sending threads and the producer's I/O thread share one instance, so it must be thread-safe.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
@NullMarked
public interface ProducerInterceptor<K extends @Nullable Object, V extends @Nullable Object> extends AutoCloseable {
    /**
     * Called once before the first record.
     *
     * @param configs all settings of the producer as they were given, including unknown ones, and always a {@code client.id}
     */
    default void configure(Map<String, ?> configs) {}

    /**
     * Returns the record to send: the given one, or another. Called on the thread that sends, before the serializers and the
     * partitioner.
     *
     * @param record the result of the last interceptor that succeeded. The first one gets a copy of the application's record, so
     *     it may change the headers even if that record is sent several times.
     */
    ProducerRecord<K, V> onSend(ProducerRecord<K, V> record);

    /** As {@link #onAcknowledgement(RecordMetadata, Exception, Headers)}, which calls this method by default. */
    default void onAcknowledgement(RecordMetadata metadata, @Nullable Exception exception) {}

    /**
     * Called once for each call of {@link #onSend}: before the record's {@link Callback}, or when {@code send} throws an exception.
     * It usually runs on the producer's I/O thread, so it must return quickly.
     *
     * @param metadata after a failure, it has no offset, and its partition is -1 if none was chosen. As in Kafka, it is null
     *     if the application has passed null instead of a record.
     * @param exception null if the record was written
     * @param headers those of the record that the last interceptor returned, with the changes of the serializers; read-only
     */
    default void onAcknowledgement(RecordMetadata metadata, @Nullable Exception exception, Headers headers) {
        onAcknowledgement(metadata, exception);
    }

    /** Called when the producer closes. */
    @Override
    default void close() {}
}
