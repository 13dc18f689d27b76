package io.minikafka.producer;

import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.serialization.KafkaSerializers;
import io.minikafka.common.serialization.Serializer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The serializers, partitioner and interceptors of a producer: given by the application, or created from the settings. */
final class Plugins<K, V> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Plugins.class);
    private static final String KAFKA_ROUND_ROBIN = "org.apache.kafka.clients.producer.RoundRobinPartitioner";

    final Serializer<K> keySerializer;
    final Serializer<V> valueSerializer;
    final Partitioner partitioner;

    private final ProducerConfig config;
    private final List<AutoCloseable> made = new ArrayList<>();
    private final List<ProducerInterceptor<K, V>> interceptors = new ArrayList<>();

    /**
     * A null serializer is created from the settings.
     *
     * @throws ConfigException naming the setting whose class is missing or cannot be used; then all plugins are closed
     */
    Plugins(ProducerConfig config, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this.config = config;
        try {
            this.keySerializer = keySerializer != null
                    ? given(keySerializer)
                    : serializer(ProducerConfig.KEY_SERIALIZER, config.keySerializer, true);
            this.valueSerializer = valueSerializer != null
                    ? given(valueSerializer)
                    : serializer(ProducerConfig.VALUE_SERIALIZER, config.valueSerializer, false);
            this.partitioner = makePartitioner();
            config.interceptorClasses.stream().distinct().forEach(this::addInterceptor);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    List<?> all() {
        return made;
    }

    ProducerInterceptors<K, V> interceptors() {
        return new ProducerInterceptors<>(interceptors);
    }

    /** Closes all plugins. Logs a failure and goes on. */
    @Override
    public void close() {
        for (AutoCloseable plugin : made) {
            try {
                plugin.close();
            } catch (Exception e) {
                LOG.warn("{} could not be closed", plugin.getClass().getName(), e);
            }
        }
        made.clear();
    }

    private <T> Serializer<T> given(Serializer<T> serializer) {
        made.add(serializer);
        return serializer;
    }

    @SuppressWarnings("unchecked") // the application is responsible for the types of the class that it names
    private <T> Serializer<T> serializer(Key<String> key, String className, boolean isKey) {
        if (className.isEmpty()) {
            throw new ConfigException(key.name() + " is missing; allowed: name of a class that is a "
                    + Serializer.class.getName() + " (" + key.meaning() + ")");
        }
        String ownName = KafkaSerializers.ownName(key.name(), className, config.originals);
        Serializer<T> serializer = given(Plugin.create(key.name(), ownName, Serializer.class));
        serializer.configure(config.originals, isKey);
        return serializer;
    }

    @SuppressWarnings("unchecked") // as for serializers
    private void addInterceptor(String className) {
        String key = ProducerConfig.INTERCEPTOR_CLASSES.name();
        if (Plugin.isUsable(key, className, ProducerInterceptor.class, LOG::warn)) {
            ProducerInterceptor<K, V> interceptor = Plugin.create(key, className, ProducerInterceptor.class);
            made.add(interceptor);
            Map<String, Object> settings = new HashMap<>(config.originals);
            settings.put(ClientConfig.CLIENT_ID.name(), config.name);
            interceptor.configure(settings);
            interceptors.add(interceptor);
        }
    }

    private Partitioner makePartitioner() {
        if (config.partitionerClass.isEmpty()) {
            return new DefaultPartitioner(
                    Clock.systemUTC(), config.batchSizes.maxBytes(DefaultPartitioner.BATCH_BYTES));
        }
        if (config.partitionerClass.equals(KAFKA_ROUND_ROBIN)) {
            return new RoundRobinPartitioner();
        }
        Partitioner own =
                Plugin.create(ProducerConfig.PARTITIONER_CLASS.name(), config.partitionerClass, Partitioner.class);
        made.add(own);
        own.configure(config.originals);
        return own;
    }
}
