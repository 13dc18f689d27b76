package io.minikafka.common.serialization;

import io.minikafka.common.record.Headers;
import java.util.Map;

/** Turns bytes into keys or values. A class named in the settings needs a public constructor without arguments. */
public interface Deserializer<T> extends AutoCloseable {
    /**
     * Called once before the first record if the settings name this class.
     *
     * @param configs all settings of the client, including unknown ones
     */
    default void configure(Map<String, ?> configs, boolean isKey) {}

    /**
     * Returns null for null.
     *
     * @throws SerializationException for invalid bytes, naming the topic and the problem
     */
    T deserialize(String topic, byte[] data);

    /** The same for a deserializer that reads or changes the headers of the record. Consumers call this one. */
    default T deserialize(String topic, Headers headers, byte[] data) {
        return deserialize(topic, data);
    }

    @Override
    default void close() {}
}
