package io.minikafka.consumer;

import static io.minikafka.consumer.RecordDeserializationException.DeserializationExceptionOrigin.KEY;
import static io.minikafka.consumer.RecordDeserializationException.DeserializationExceptionOrigin.VALUE;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Plugin;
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

    private final Deserializer<K> keys;
    private final Deserializer<V> values;

    RecordParser(Deserializer<K> keys, Deserializer<V> values) {
        this.keys = keys;
        this.values = values;
    }

    /**
     * For a deserializer that is null, creates and configures the class that the settings name.
     *
     * @throws ConfigException naming the setting
     */
    static <K, V> RecordParser<K, V> of(ClientSettings settings, Deserializer<K> keys, Deserializer<V> values) {
        Deserializer<K> forKeys = keys != null ? keys : create(ConsumerConfig.KEY_DESERIALIZER, settings);
        try {
            return new RecordParser<>(
                    forKeys, values != null ? values : create(ConsumerConfig.VALUE_DESERIALIZER, settings));
        } catch (RuntimeException e) {
            forKeys.close();
            throw e;
        }
    }

    @SuppressWarnings("unchecked") // the application is responsible for the types of the class that it names
    private static <T> Deserializer<T> create(Key<String> key, ClientSettings settings) {
        String className = settings.text(key);
        Map<String, Object> properties = new HashMap<>(settings.originals());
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
        Headers headers = new Headers(cursor.headers());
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
                    headers,
                    parsedKey,
                    value == null ? null : values.deserialize(partition.topic(), headers, value));
        } catch (RuntimeException e) {
            throw new RecordDeserializationException(part, AS_RECEIVED.parse(partition, cursor, timestampType), e);
        }
    }

    List<?> plugins() {
        return List.of(keys, values);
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
