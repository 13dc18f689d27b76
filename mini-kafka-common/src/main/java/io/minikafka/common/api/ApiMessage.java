package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.util.Optional;

/** The params or the result of a method. It writes itself as one JSON object. */
public interface ApiMessage extends Json.Writer {
    /** Writes the fields of the object. */
    void writeFields(JsonGenerator out) throws IOException;

    @Override
    default void writeTo(JsonGenerator out) throws IOException {
        out.writeStartObject();
        writeFields(out);
        out.writeEndObject();
    }

    /** The first error among the elements of a result. Empty if no element failed. */
    default Optional<ErrorCode> firstError() {
        return Optional.empty();
    }

    /** Whether the result has elements and all of them failed, so that the request has changed nothing. */
    default boolean allFailed() {
        return false;
    }
}
