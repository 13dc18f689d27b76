package io.minikafka.compatibility.adapters;

import io.minikafka.common.config.Plugin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Lets our clients use plugins that implement Kafka's interfaces. The settings name a bridge in place of each such class, so that it is
 * still our client that creates, configures and closes its plugins. Classes that implement our interfaces stay as they are.
 */
public final class Plugins {
    /** The prefix of the settings in which the bridges find their classes. */
    static final String BRIDGED = "bridged.";
    /** Our clients accept these of Kafka's classes by name. */
    private static final Pattern ACCEPTED =
            Pattern.compile("org\\.apache\\.kafka\\.common\\.serialization\\.(String|ByteArray|Integer|Long|UUID)\\w+");

    private Plugins() {}

    static Map<String, Object> bridge(Map<String, Object> configs) {
        Map<String, Object> ours = new HashMap<>(configs);
        for (String part : List.of("key", "value")) {
            replace(ours, part + ".serializer", Serializer.class, SerializerBridge.class);
            replace(ours, part + ".deserializer", Deserializer.class, DeserializerBridge.class);
        }
        replace(ours, "partitioner.class", Partitioner.class, PartitionerBridge.class);
        InterceptorBridge.replaceIn(ours);
        return ours;
    }

    static <T> io.minikafka.common.serialization.Serializer<T> serializer(Serializer<T> kafkas) {
        return kafkas == null ? null : new SerializerBridge<>(kafkas);
    }

    static <T> io.minikafka.common.serialization.Deserializer<T> deserializer(Deserializer<T> kafkas) {
        return kafkas == null ? null : new DeserializerBridge<>(kafkas);
    }

    /** The class that a value of a setting names, if it has this type. */
    static Optional<Class<?>> classOf(Object value, Class<?> type) {
        try {
            Class<?> named = value instanceof Class<?> given
                    ? given
                    : Class.forName(String.valueOf(value).strip());
            return type.isAssignableFrom(named) ? Optional.of(named) : Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty(); // our client reports it
        }
    }

    private static void replace(Map<String, Object> configs, String key, Class<?> type, Class<?> bridge) {
        classOf(configs.get(key), type)
                .map(Class::getName)
                .filter(ACCEPTED.asMatchPredicate().negate())
                .ifPresent(name -> {
                    configs.put(key, bridge);
                    configs.put(BRIDGED + key, name);
                });
    }

    static <T> T create(Map<String, ?> configs, String key, Class<T> type) {
        return Plugin.create(key, (String) configs.get(BRIDGED + key), type);
    }

    static void tellCluster(Object plugin, String clusterId) {
        if (plugin instanceof ClusterResourceListener listener) {
            listener.onUpdate(new ClusterResource(clusterId));
        }
    }

    private static <T> T withHeaders(io.minikafka.common.record.Headers ours, Function<Headers, T> plugin) {
        Headers kafkas = ToKafka.headers(ours);
        T result = plugin.apply(kafkas);
        if (!kafkas.equals(ToKafka.headers(ours))) {
            List.copyOf(ours.toList()).forEach(header -> ours.remove(header.key()));
            ToOurs.headers(kafkas).forEach(ours::add);
        }
        return result;
    }

    public static final class SerializerBridge<T>
            implements io.minikafka.common.serialization.Serializer<T>, io.minikafka.common.ClusterResourceListener {
        private Serializer<T> kafkas;

        public SerializerBridge() {}

        private SerializerBridge(Serializer<T> kafkas) {
            this.kafkas = kafkas;
        }

        @Override
        @SuppressWarnings("unchecked") // a setting has no type arguments
        public void configure(Map<String, ?> configs, boolean isKey) {
            kafkas = create(configs, isKey ? "key.serializer" : "value.serializer", Serializer.class);
            kafkas.configure(configs, isKey);
        }

        @Override
        public byte[] serialize(String topic, T data) {
            return kafkas.serialize(topic, data);
        }

        @Override
        public byte[] serialize(String topic, io.minikafka.common.record.Headers headers, T data) {
            return withHeaders(headers, converted -> kafkas.serialize(topic, converted, data));
        }

        @Override
        public void onUpdate(String clusterId) {
            tellCluster(kafkas, clusterId);
        }

        @Override
        public void close() {
            kafkas.close();
        }
    }

    public static final class DeserializerBridge<T>
            implements io.minikafka.common.serialization.Deserializer<T>, io.minikafka.common.ClusterResourceListener {
        private Deserializer<T> kafkas;

        public DeserializerBridge() {}

        private DeserializerBridge(Deserializer<T> kafkas) {
            this.kafkas = kafkas;
        }

        @Override
        @SuppressWarnings("unchecked") // a setting has no type arguments
        public void configure(Map<String, ?> configs, boolean isKey) {
            kafkas = create(configs, isKey ? "key.deserializer" : "value.deserializer", Deserializer.class);
            kafkas.configure(configs, isKey);
        }

        @Override
        public T deserialize(String topic, byte[] data) {
            return kafkas.deserialize(topic, data);
        }

        @Override
        public T deserialize(String topic, io.minikafka.common.record.Headers headers, byte[] data) {
            return withHeaders(headers, converted -> kafkas.deserialize(topic, converted, Utils.wrapNullable(data)));
        }

        @Override
        public void onUpdate(String clusterId) {
            tellCluster(kafkas, clusterId);
        }

        @Override
        public void close() {
            kafkas.close();
        }
    }

    public static final class PartitionerBridge implements io.minikafka.producer.Partitioner {
        private Partitioner kafkas;

        @Override
        public void configure(Map<String, ?> configs) {
            kafkas = create(configs, "partitioner.class", Partitioner.class);
            kafkas.configure(configs);
        }

        @Override
        public int partition(
                String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, int partitionCount) {
            List<PartitionInfo> partitions = IntStream.range(0, partitionCount)
                    .mapToObj(number -> new PartitionInfo(topic, number, null, new Node[0], new Node[0]))
                    .toList();
            return kafkas.partition(
                    topic,
                    key,
                    keyBytes,
                    value,
                    valueBytes,
                    new Cluster(null, List.of(), partitions, Set.of(), Set.of()));
        }

        @Override
        public void close() {
            kafkas.close();
        }
    }
}
