package io.minikafka.consumer.listener;

import io.minikafka.common.ClusterResourceListener;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.record.Header;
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
 * Wraps a deserializer, and remembers its input for the records of a poll. A record is recognized by its own {@link Headers} object.
 *
 * <p>Threads: the polling thread, except for {@link #onUpdate}.
 */
final class TappedDeserializer<T extends @Nullable Object> implements Deserializer<T>, ClusterResourceListener {
    /** What a deserializer got. The bytes and headers are copies, because it or a handler may change them. */
    static final class Input {
        final long checksum;
        final int headersHash;
        final byte @Nullable [] bytes;
        final List<Header> headers;

        private Input(byte[] data, Headers given, boolean copies) {
            this.checksum = checksumOf(data);
            this.headersHash = given.toList().hashCode();
            this.bytes = copies ? data.clone() : null;
            this.headers = copies ? List.copyOf(given.toList()) : List.of();
        }
    }

    private final Key<String> setting;
    private final boolean copies;
    private final boolean hashes;
    /** Of the last poll that deserialized anything. A consumer returns those records before it deserializes more. */
    private final IdentityHashMap<Headers, Input> inputs = new IdentityHashMap<>();

    private boolean inNewPoll;
    private volatile @Nullable Deserializer<T> delegate; // written before the first poll

    /** Without {@code copies}, an input has only its checksum and hash. Without {@code hashes} too, none is remembered. */
    TappedDeserializer(@Nullable Deserializer<T> given, Key<String> setting, boolean copies, boolean hashes) {
        this.hashes = hashes;
        this.delegate = given;
        this.setting = setting;
        this.copies = copies;
    }

    /** 0 for null. */
    static long checksumOf(byte @Nullable [] data) {
        CRC32C crc = new CRC32C();
        if (data != null) {
            crc.update(data);
        }
        return crc.getValue();
    }

    /** Creates the deserializer that the settings name, unless one was given. */
    @SuppressWarnings("unchecked") // the application is responsible for the type of the class that it names
    void load(ClientSettings settings) {
        if (delegate != null) {
            return;
        }
        String name = setting.name();
        String className = settings.text(setting);
        if (className.isEmpty()) {
            throw new ConfigException(name + " is missing; allowed: the name of a class that is a Deserializer,"
                    + " or a call of the builder's deserializers(keys, values)");
        }
        Map<String, Object> properties = new HashMap<>(settings.originals());
        Deserializer<T> created =
                Plugin.create(name, KafkaSerializers.ownName(name, className, properties), Deserializer.class);
        delegate = created;
        created.configure(properties, setting.equals(ConsumerConfig.KEY_DESERIALIZER));
    }

    void pollBegins() {
        inNewPoll = true;
    }

    /** Null if there was nothing to deserialize, or if an interceptor has given the record other headers. */
    @Nullable
    Input inputOf(ConsumerRecord<?, ?> record) {
        return inputs.get(record.headers());
    }

    @Override
    public T deserialize(String topic, byte[] data) {
        return deserialize(topic, new Headers(), data);
    }

    @Override
    public T deserialize(String topic, Headers headers, byte[] data) {
        if (inNewPoll) {
            inNewPoll = false;
            inputs.clear();
        }
        if (copies || hashes) {
            inputs.put(headers, new Input(data, headers, copies));
        }
        return Objects.requireNonNull(delegate).deserialize(topic, headers, data);
    }

    @Override
    public void onUpdate(String clusterId) {
        if (delegate instanceof ClusterResourceListener) {
            ((ClusterResourceListener) delegate).onUpdate(clusterId);
        }
    }

    @Override
    public void close() {
        if (delegate != null) {
            delegate.close();
        }
    }
}
