package io.minikafka.consumer.listener;

import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.record.Headers;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.KafkaSerializers;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ConsumerRecord;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the key deserializer to tell keys apart by their bytes, as partitioning and compaction do. Deserialized keys cannot be
 * compared safely: two Java records with equal arrays are not equal. A record is recognized by its own {@link Headers} object.
 *
 * <p>Threads: the polling thread.
 */
final class SerializedKeys<K extends @Nullable Object> implements Deserializer<K> {
    private final boolean concurrent;
    /** Of the last poll that deserialized anything. A consumer returns those records before it deserializes more. */
    private final IdentityHashMap<Headers, Long> checksums = new IdentityHashMap<>();

    private boolean inNewPoll;
    private @Nullable Deserializer<K> delegate;

    SerializedKeys(@Nullable Deserializer<K> given, int concurrency) {
        this.delegate = given;
        this.concurrent = concurrency > 1;
    }

    /** Creates the deserializer that the settings name, unless one was given. */
    @SuppressWarnings("unchecked") // the application is responsible for the type of the class that it names
    void load(ClientSettings settings) {
        if (delegate != null) {
            return;
        }
        String name = ConsumerConfig.KEY_DESERIALIZER.name();
        String className = settings.text(ConsumerConfig.KEY_DESERIALIZER);
        if (className.isEmpty()) {
            throw new ConfigException(name + " is missing; allowed: the name of a class that is a Deserializer");
        }
        Map<String, Object> properties = new HashMap<>(settings.originals());
        delegate = Plugin.create(name, KafkaSerializers.ownName(name, className, properties), Deserializer.class);
        delegate.configure(properties, true);
    }

    void pollBegins() {
        inNewPoll = true;
    }

    /** Equal for records that must not overlap. Two keys with the same checksum only wait for each other. */
    Object orderKeyOf(ConsumerRecord<?, ?> record) {
        Long checksum = checksums.get(record.headers());
        if (checksum != null) {
            return List.of(record.topicPartition(), checksum);
        }
        if (concurrent && record.key() != null) {
            throw new IllegalStateException("an interceptor has replaced " + record.topicPartition() + " at offset "
                    + record.offset() + ", so the order of its key is unknown; allowed: a replacement that has the"
                    + " headers() object of a record with a key, or a concurrency of 1");
        }
        return new Object();
    }

    @Override
    public K deserialize(String topic, byte[] data) {
        return deserialize(topic, new Headers(), data);
    }

    @Override
    public K deserialize(String topic, Headers headers, byte[] data) {
        if (inNewPoll) {
            inNewPoll = false;
            checksums.clear();
        }
        CRC32C checksum = new CRC32C();
        checksum.update(data);
        checksums.put(headers, checksum.getValue());
        return Objects.requireNonNull(delegate).deserialize(topic, headers, data);
    }

    @Override
    public void close() {
        if (delegate != null) {
            delegate.close();
        }
    }
}
