package io.minikafka.common.api;

import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.util.Optional;

/** The params or the result of a method. It writes itself as one JSON object. */
public interface ApiMessage extends Json.ObjectWriter {
    /** The first error among the elements of a result. Empty if no element failed. */
    default Optional<ErrorCode> firstError() {
        return Optional.empty();
    }

    /** Whether the result has elements and all of them failed, so that the request has changed nothing. */
    default boolean allFailed() {
        return false;
    }
}
