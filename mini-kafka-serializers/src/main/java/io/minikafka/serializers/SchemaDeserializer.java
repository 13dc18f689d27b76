package io.minikafka.serializers;

import io.minikafka.common.config.Plugin;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Headers;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.JsonDeserializer;
import io.minikafka.common.serialization.SerializationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the deserializers of all formats share. They find the id of the writer's schema in a header or before the data. The first record
 * of a schema waits for the registry. The class of the results is an argument of the constructor, or the setting {@code
 * key.deserializer.type} or {@code value.deserializer.type}.
 *
 * <p>Threads: any, after {@link #configure}.
 */
public abstract class SchemaDeserializer<T> implements Deserializer<T> {
    private final SchemaType format;
    private final Map<SchemaId, Reader> readers = new ConcurrentHashMap<>();
    private volatile Optional<Class<?>> type;
    private volatile Registry registry;

    /** Reads payloads of one schema. They have an array. */
    interface Reader {
        Object read(ByteBuffer payload) throws IOException;
    }

    SchemaDeserializer(SchemaType format, Optional<Class<?>> type) {
        this.format = format;
        this.type = type;
    }

    abstract Reader reader(Registry registry, SchemaVersion written, Optional<Class<?>> type);

    /** @param configs those of the consumer: its brokers, TLS and login are used too */
    @Override
    public final void configure(Map<String, ?> configs, boolean isKey) {
        String key = isKey ? JsonDeserializer.KEY_TYPE : JsonDeserializer.VALUE_TYPE;
        Object named = configs.get(key);
        if (named != null) {
            type = Optional.of(named instanceof Class ? (Class<?>) named : Plugin.load(key, named.toString()));
        }
        close();
        readers.clear();
        registry = new Registry(configs, isKey);
    }

    @Override
    public final T deserialize(String topic, byte[] data) {
        return deserialize(topic, new Headers(), data);
    }

    /** @throws BrokerException a retriable one, if the registry has not answered within {@code default.api.timeout.ms} */
    @Override
    @SuppressWarnings("unchecked") // the application is responsible for the type that it expects
    public final T deserialize(String topic, Headers headers, byte[] data) {
        if (data == null) {
            return null;
        }
        Registry known = Registry.of(this, registry);
        try {
            WireFormat.Framed framed = known.field()
                    .read(data, headers)
                    .orElseThrow(() ->
                            new SerializationException("it has no id of a schema, in its first bytes or in a header"));
            return (T) Registry.cached(
                            readers, framed.schema, () -> reader(known, known.get(framed.schema, format), type))
                    .read(framed.payload);
        } catch (IOException | RuntimeException | StackOverflowError e) { // Avro follows nested data to any depth
            throw Registry.failure(
                    "a " + known.fieldName() + " of " + data.length + " bytes in topic " + topic
                            + " cannot be deserialized",
                    e);
        }
    }

    @Override
    public final void close() {
        if (registry != null) {
            registry.close();
        }
    }
}
