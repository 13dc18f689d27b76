package io.minikafka.serializers;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.minikafka.common.formats.JsonMappers;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.SchemaVersion;
import java.util.Optional;

/**
 * Reads JSON that has the id of a JSON Schema, with Jackson. Without a class it returns maps, lists, strings, numbers and booleans. It
 * does not validate, so it needs no validator on the class path.
 */
public final class JsonSchemaDeserializer<T> extends SchemaDeserializer<T> {
    private final ObjectMapper mapper;

    /** Needs {@link #configure}, which a consumer calls if its settings name this class. */
    public JsonSchemaDeserializer() {
        super(SchemaType.JSON, Optional.empty());
        this.mapper = lenientMapper();
    }

    /** Returns objects of a class, and ignores properties that it lacks: a later schema may have more. Needs {@link #configure} too. */
    public JsonSchemaDeserializer(Class<T> type) {
        this(lenientMapper(), type);
    }

    /** @param mapper must not be reconfigured afterwards */
    public JsonSchemaDeserializer(ObjectMapper mapper, Class<T> type) {
        super(SchemaType.JSON, Optional.of(type));
        this.mapper = mapper;
    }

    private static ObjectMapper lenientMapper() {
        return JsonMappers.create().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    @Override
    Reader reader(Registry registry, SchemaVersion written, Optional<Class<?>> type) {
        ObjectReader reader =
                mapper.readerFor(type.orElse(Object.class)).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        return payload -> JsonMappers.read(
                reader, payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
    }
}
