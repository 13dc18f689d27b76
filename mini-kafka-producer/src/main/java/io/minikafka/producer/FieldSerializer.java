package io.minikafka.producer;

import io.minikafka.common.record.Headers;
import io.minikafka.common.serialization.SerializationException;
import io.minikafka.common.serialization.Serializer;

/** Calls the serializer of the keys or of the values. Immutable. */
final class FieldSerializer<T> {
    private final Serializer<T> serializer;
    private final String field;

    /** {@code field} is "key" or "value". */
    FieldSerializer(Serializer<T> serializer, String field) {
        this.serializer = serializer;
        this.field = field;
    }

    /** Whether the serializer overrides the method with headers. If not, a record needs no copy of its headers. */
    boolean usesHeaders() {
        try {
            return serializer
                            .getClass()
                            .getMethod("serialize", String.class, Headers.class, Object.class)
                            .getDeclaringClass()
                    != Serializer.class;
        } catch (NoSuchMethodException | LinkageError | SecurityException withoutReflection) {
            return true;
        }
    }

    /** {@code headers} may be null unless {@link #usesHeaders}. */
    byte[] serialize(String topic, Headers headers, T data) {
        try {
            return headers == null ? serializer.serialize(topic, data) : serializer.serialize(topic, headers, data);
        } catch (SerializationException e) {
            throw e;
        } catch (RuntimeException e) { // for example a ClassCastException
            throw new SerializationException(
                    "the " + field + " of a record for topic " + topic + " cannot be serialized by "
                            + serializer.getClass().getName() + ": " + e,
                    e);
        }
    }
}
