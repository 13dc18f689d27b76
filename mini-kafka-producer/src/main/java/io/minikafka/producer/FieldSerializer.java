package io.minikafka.producer;

import io.minikafka.common.client.DraftingSerializer;
import io.minikafka.common.client.DraftingSerializer.Draft;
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
        } catch (RuntimeException e) {
            throw failure(topic, e);
        }
    }

    /** Whether {@link #serialize} may wait for the schema registry. */
    boolean mayWait() {
        return serializer instanceof DraftingSerializer;
    }

    /** As {@link #serialize}, without waiting for the schema registry. */
    @SuppressWarnings("unchecked") // a serializer drafts the type that it serializes
    Draft draft(String topic, Headers headers, T data) {
        try {
            return mayWait()
                    ? ((DraftingSerializer<T>) serializer).draft(topic, data)
                    : Draft.finished(serialize(topic, headers, data));
        } catch (RuntimeException e) {
            throw failure(topic, e);
        }
    }

    private SerializationException failure(String topic, RuntimeException cause) {
        return cause instanceof SerializationException
                ? (SerializationException) cause
                : new SerializationException( // for example for a ClassCastException
                        "the " + field + " of a record for topic " + topic + " cannot be serialized by "
                                + serializer.getClass().getName() + ": " + cause,
                        cause);
    }
}
