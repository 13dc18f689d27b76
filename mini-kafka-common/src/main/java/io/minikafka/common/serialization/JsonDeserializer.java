package io.minikafka.common.serialization;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.config.Settings;
import io.minikafka.common.formats.JsonMappers;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Reads JSON with Jackson, into the class that the constructor or the settings {@code key.deserializer.type} and {@code
 * value.deserializer.type} name. Without a class it returns maps, lists, strings, numbers and booleans. Unless it is given a mapper, it
 * refuses data that it would change or drop, such as {@code 2.9} for an {@code int}.
 *
 * <p>It takes mappers of Jackson 2. With Jackson 3, use a lambda instead: {@code (topic, data) -> mapper.readValue(data, Order.class)}.
 */
public final class JsonDeserializer<T> implements Deserializer<T> {
    public static final String KEY_TYPE = "key.deserializer.type";
    public static final String VALUE_TYPE = "value.deserializer.type";
    /** With {@code true}, this setting has the effect of {@link #ignoringUnknownFields} on the deserializer of keys. */
    public static final String KEY_IGNORE_UNKNOWN_FIELDS = "key.deserializer.ignore.unknown.fields";
    /** The same for the deserializer of values. */
    public static final String VALUE_IGNORE_UNKNOWN_FIELDS = "value.deserializer.ignore.unknown.fields";

    private final ObjectMapper mapper;
    private ObjectReader reader;

    /** For settings that name this class. {@link #configure} sets the type. */
    public JsonDeserializer() {
        this(JsonMappers.create(), Object.class);
    }

    public JsonDeserializer(Class<T> type) {
        this(JsonMappers.create(), type);
    }

    /** @param mapper must not be reconfigured afterwards */
    public JsonDeserializer(ObjectMapper mapper, Class<? super T> type) {
        this(mapper, mapper.readerFor(type));
    }

    private JsonDeserializer(ObjectMapper mapper, ObjectReader reader) {
        this.mapper = mapper;
        this.reader = reader;
    }

    /** Returns a deserializer that ignores the fields that its class lacks, so that a producer can add some. By default they are errors. */
    public JsonDeserializer<T> ignoringUnknownFields() {
        return new JsonDeserializer<>(mapper, reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
    }

    /** @throws ConfigException if the class does not exist or a value is not allowed, naming the setting */
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        String key = isKey ? KEY_TYPE : VALUE_TYPE;
        Object type = configs.get(key);
        if (type != null) {
            JavaType javaType =
                    mapper.constructType(type instanceof Class ? (Class<?>) type : Plugin.load(key, type.toString()));
            reader = reader.forType(javaType);
        }
        Key<Boolean> ignores = new Key<>(
                isKey ? KEY_IGNORE_UNKNOWN_FIELDS : VALUE_IGNORE_UNKNOWN_FIELDS,
                "false",
                Parser.bool(),
                "Whether fields that the class lacks are ignored");
        Object given = configs.get(ignores.name());
        if (given != null
                && Settings.parse(List.of(ignores), Map.of(ignores.name(), given.toString()))
                        .get(ignores)) {
            reader = ignoringUnknownFields().reader;
        }
    }

    @Override
    public T deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        try {
            return JsonMappers.read(reader, data, 0, data.length);
        } catch (IOException e) {
            throw new SerializationException(
                    data.length + " bytes of topic " + topic + " cannot be read as JSON: " + JsonMappers.reason(e), e);
        }
    }
}
