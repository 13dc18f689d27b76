package io.minikafka.producer;

import io.minikafka.common.client.RecordOutput;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.serialization.Serializer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Says how a listener of {@code mini-kafka-consumer} writes the records that its handler returns; see {@code
 * ListenerBuilder.startExactlyOnce}. The listener creates a producer with its own connection settings and credentials. It uses the
 * serializers without configuring them, on the handlers' threads, and closes them. Immutable.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class TransactionalOutput<K, V> implements RecordOutput<ProducerRecord<K, V>> {
    /** Short, because readers wait so long at the open transaction of a listener that was killed. */
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;

    private final Map<String, Object> settings;
    private final Serializer<K> keys;
    private final Serializer<V> values;

    public TransactionalOutput(Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this(Map.of(), keySerializer, valueSerializer);
    }

    /**
     * @param settings of the producer, such as {@code compression.type}. The default of {@code transaction.timeout.ms} is 10,000
     *     here. A partitioner or interceptor gets the keys and values as byte arrays
     * @throws ConfigException if the settings have a {@code transactional.id}
     */
    public TransactionalOutput(Map<?, ?> settings, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this.settings = ClientSettings.byName(settings);
        this.keys = Objects.requireNonNull(keySerializer, "keySerializer");
        this.values = Objects.requireNonNull(valueSerializer, "valueSerializer");
        Object id = this.settings.get(ProducerConfig.TRANSACTIONAL_ID.name());
        if (id != null) {
            throw new ConfigException(
                    "transactional.id is \"" + id + "\"; allowed: none, because each listener chooses its own");
        }
    }

    /** Only for the listener. */
    @Override
    public Writer<ProducerRecord<K, V>> open(Map<String, Object> connection, String transactionalId) {
        Map<String, Object> all = new HashMap<>(connection);
        all.put(ProducerConfig.TRANSACTION_TIMEOUT_MS.name(), TRANSACTION_TIMEOUT_MS);
        all.putAll(settings);
        all.put(ProducerConfig.TRANSACTIONAL_ID.name(), transactionalId);
        return new OutputWriter<>(all, keys, values);
    }
}
