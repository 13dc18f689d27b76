package io.minikafka.common.serialization;

import io.minikafka.common.record.Headers;
import java.util.Map;
import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.Nullable;

/**
 * Turns keys or values into bytes. All sending threads share one instance, so it must be thread-safe. A class named in
 * the settings needs a public constructor without arguments.
 */
public interface Serializer<T> extends AutoCloseable {
    /**
     * Called once before the first record if the settings name this class.
     *
     * @param configs all settings of the client, including unknown ones
     */
    default void configure(Map<String, ?> configs, boolean isKey) {}

    /**
     * Returns null for null: the record has no key or value.
     *
     * @throws SerializationException for data that cannot be serialized; the record is not sent
     */
    byte[] serialize(String topic, T data);

    /** The same for a serializer that reads or changes the headers of the record. Producers call this one. */
    default byte @Nullable [] serialize(@NonNull String topic, @NonNull Headers headers, @Nullable T data) {
        return serialize(topic, data);
    }

    @Override
    default void close() {}
}
