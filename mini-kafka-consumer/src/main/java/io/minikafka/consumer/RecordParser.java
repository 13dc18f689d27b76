package io.minikafka.consumer;

import static io.minikafka.consumer.RecordDeserializationException.DeserializationExceptionOrigin.KEY;
import static io.minikafka.consumer.RecordDeserializationException.DeserializationExceptionOrigin.VALUE;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.KafkaSerializers;
import io.minikafka.consumer.RecordDeserializationException.DeserializationExceptionOrigin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Deserializes the current record of a cursor. On the polling thread. */
final class RecordParser<K, V> implements AutoCloseable {
    private static final RecordParser<byte[], byte[]> AS_RECEIVED =
            new RecordParser<>(new ByteArrayDeserializer(), new ByteArrayDeserializer());

    private static final Headers NO_HEADERS = new Headers().setReadOnly();

    private final Deserializer<K> keys;
    private final Deserializer<V> values;

    RecordParser(Deserializer<K> keys, Deserializer<V> values) {
        this.keys = keys;
        this.values = values;
    }

    /**
     * Creates the deserializers that the settings name, and configures them with {@code properties}.
     *
     * @throws ConfigException naming the setting
     */
    static <K, V> RecordParser<K, V> configured(String keyClass, String valueClass, Map<String, ?> properties) {
        Map<String, Object> settings = new HashMap<>(properties);
        ConsumerConfig.resolve(settings);
        return new RecordParser<>(
                RecordParser.<K>create(ConsumerConfig.KEY_DESERIALIZER, keyClass, settings),
                RecordParser.<V>create(ConsumerConfig.VALUE_DESERIALIZER, valueClass, settings));
    }

    @SuppressWarnings("unchecked") // the application is responsible for the types of the class that it names
    private static <T> Deserializer<T> create(Key<String> key, String className, Map<String, ?> properties) {
        if (className.isEmpty()) {
            throw new ConfigException(key.name() + " is missing; allowed: the name of a class that is a Deserializer");
        }
        String ownName = KafkaSerializers.ownName(key.name(), className, properties);
        Deserializer<T> deserializer = Plugin.create(key.name(), ownName, Deserializer.class);
        deserializer.configure(properties, key == ConsumerConfig.KEY_DESERIALIZER);
        return deserializer;
    }

    /** @throws RecordDeserializationException naming partition and offset */
    ConsumerRecord<K, V> parse(TopicPartition partition, RecordCursor cursor, TimestampType timestampType) {
        byte[] key = cursor.key();
        byte[] value = cursor.value();
        List<Header> all = cursor.headers();
        Headers headers = all.isEmpty() ? NO_HEADERS : new Headers(all).setReadOnly();
        DeserializationExceptionOrigin part = KEY;
        try {
            K parsedKey = key == null ? null : keys.deserialize(partition.topic(), headers, key);
            part = VALUE;
            return new ConsumerRecord<>(
                    partition,
                    cursor.offset(),
                    cursor.timestamp(),
                    timestampType,
                    key == null ? ConsumerRecord.NULL_SIZE : key.length,
                    value == null ? ConsumerRecord.NULL_SIZE : value.length,
                    all,
                    parsedKey,
                    value == null ? null : values.deserialize(partition.topic(), headers, value));
        } catch (RuntimeException e) {
            throw new RecordDeserializationException(part, AS_RECEIVED.parse(partition, cursor, timestampType), e);
        }
    }

    @Override
    public void close() {
        try {
            keys.close();
        } finally {
            values.close();
        }
    }
}
