package io.minikafka.serializers;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.serialization.Serializer;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the serializers of all formats share. They write the id of a schema of the subject {@code TOPIC-key} or {@code TOPIC-value}, and
 * then the data. {@link SchemaSettings} has their settings. The first record of a topic and schema waits for the registry.
 *
 * <p>Threads: any, after {@link #configure}.
 */
public abstract class SchemaSerializer<T> implements Serializer<T> {
    private final Map<String, Map<Object, Writer<T>>> writers = new ConcurrentHashMap<>(); // by topic and schema
    private volatile Registry registry;

    /** Writes data of one schema, with the prefix. */
    interface Writer<T> {
        byte[] write(T data) throws IOException;
    }

    SchemaSerializer() {}

    /** The same object, or an equal one, for all data with the same schema. */
    abstract Object schemaOf(T data);

    /** A writer for all data with the schema of {@code first}. */
    abstract Writer<T> writer(Registry registry, String subject, T first);

    /** @param configs those of the producer: its brokers, TLS and login are used too */
    @Override
    public final void configure(Map<String, ?> configs, boolean isKey) {
        close();
        writers.clear();
        registry = new Registry(configs, isKey);
    }

    /** @throws BrokerException a retriable one, if the registry has not answered within {@code default.api.timeout.ms} */
    @Override
    public final byte[] serialize(String topic, T data) {
        if (data == null) {
            return null;
        }
        Registry known = Registry.of(this, registry);
        try {
            Map<Object, Writer<T>> ofTopic = Registry.cached(writers, topic, ConcurrentHashMap::new);
            return Registry.cached(ofTopic, schemaOf(data), () -> writer(known, topic + "-" + known.fieldName(), data))
                    .write(data);
        } catch (IOException | RuntimeException e) {
            throw Registry.failure("a " + known.fieldName() + " for topic " + topic + " cannot be serialized", e);
        }
    }

    @Override
    public final void close() {
        if (registry != null) {
            registry.close();
        }
    }
}
