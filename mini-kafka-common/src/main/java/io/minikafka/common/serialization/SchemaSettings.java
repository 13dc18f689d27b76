package io.minikafka.common.serialization;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.List;

/** The settings of the serializers and deserializers in {@code mini-kafka-serializers}. Producers and consumers pass them on. */
public final class SchemaSettings {
    public static final Key<Boolean> AUTO_REGISTER_SCHEMAS = new Key<>(
            "auto.register.schemas",
            "true",
            Parser.bool(),
            "Whether a serializer registers its schema under the subject TOPIC-key or TOPIC-value. With false, the"
                    + " schema must already be registered there");
    public static final Key<Boolean> USE_LATEST_VERSION = new Key<>(
            "use.latest.version",
            "false",
            Parser.bool(),
            "Whether a serializer uses the latest version of the subject instead of registering a schema. It looks"
                    + " that version up once, for its first record");
    public static final Key<Boolean> SPECIFIC_AVRO_READER = new Key<>(
            "specific.avro.reader",
            "false",
            Parser.bool(),
            "Whether AvroDeserializer returns instances of the class generated from the schema instead of generic records");
    public static final Key<String> JSON_SCHEMA = new Key<>(
            "json.schema",
            "",
            Parser.text(),
            "Schema text for JsonSchemaSerializer, such as ${file:order.json}. If unset, the serializer uses the"
                    + " latest version of the subject");
    public static final Key<String> SCHEMA_REGISTRY_URL = new Key<>(
            "schema.registry.url",
            "",
            Parser.text(),
            "Without effect: the serializers use the registry at bootstrap.servers, with the client's TLS"
                    + " settings and credentials");

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS =
            List.of(AUTO_REGISTER_SCHEMAS, USE_LATEST_VERSION, SPECIFIC_AVRO_READER, JSON_SCHEMA, SCHEMA_REGISTRY_URL);

    private SchemaSettings() {}

    /** Whether one of {@link #KEYS} has this name. */
    public static boolean has(String name) {
        return KEYS.stream().anyMatch(key -> key.name().equals(name));
    }
}
