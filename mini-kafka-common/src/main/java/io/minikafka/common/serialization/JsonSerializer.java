package io.minikafka.common.serialization;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.common.formats.JsonMappers;

/** Writes JSON with Jackson: beans, maps, lists, {@code JsonNode}s and so on. */
public final class JsonSerializer<T> implements Serializer<T> {
    private final ObjectMapper mapper;

    /** Writes the types of {@code java.time} as ISO 8601 text, and an {@code Optional} as its value or as null. */
    public JsonSerializer() {
        this(JsonMappers.create());
    }

    /** @param mapper must not be reconfigured afterwards */
    public JsonSerializer(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    public byte[] serialize(String topic, T data) {
        if (data == null) {
            return null;
        }
        try {
            return mapper.writeValueAsBytes(data);
        } catch (JsonProcessingException e) {
            throw new SerializationException(
                    "an instance of " + data.getClass().getName() + " for topic " + topic
                            + " cannot be written as JSON: " + e.getOriginalMessage(),
                    e);
        }
    }
}
