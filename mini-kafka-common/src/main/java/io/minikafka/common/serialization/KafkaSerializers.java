package io.minikafka.common.serialization;

import io.minikafka.common.config.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lets settings that were written for Kafka's clients name Kafka's standard serializers and deserializers. */
public final class KafkaSerializers {
    private static final String KAFKA_PACKAGE = "org.apache.kafka.common.serialization.";
    private static final Set<String> TEXT_TYPES = Set.of("String", "UUID");
    private static final Set<String> BINARY_TYPES = Set.of("ByteArray", "Integer", "Long");

    private KafkaSerializers() {}

    /**
     * Returns the name of our class that has the same name and bytes as the one of Kafka, and any other name unchanged.
     *
     * @param key the setting that has the name, such as {@code key.serializer}
     * @throws ConfigException if the settings ask Kafka's class for another encoding than UTF-8, which ours would ignore
     */
    public static String ownName(String key, String className, Map<String, ?> settings) {
        if (!className.startsWith(KAFKA_PACKAGE)) {
            return className;
        }
        String simpleName = className.substring(KAFKA_PACKAGE.length());
        String type = simpleName.replaceFirst("(Serializer|Deserializer)$", "");
        if (TEXT_TYPES.contains(type)) {
            requireUtf8(key, className, settings);
        } else if (!BINARY_TYPES.contains(type)) {
            return className;
        }
        return Serializer.class.getPackageName() + "." + simpleName;
    }

    /** As in Kafka, {@code key.serializer.encoding} overrides {@code serializer.encoding}. */
    private static void requireUtf8(String key, String className, Map<String, ?> settings) {
        for (String name : List.of(key + ".encoding", key.substring(key.indexOf('.') + 1) + ".encoding")) {
            Object encoding = settings.get(name);
            if (encoding == null) {
                continue;
            }
            if (!encoding.toString().matches("(?i)utf-?8")) {
                throw new ConfigException(name + " is " + encoding + "; allowed with " + className + ": UTF-8");
            }
            return;
        }
    }
}
