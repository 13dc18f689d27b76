package io.minikafka.wire;

/** A response of {@link io.minikafka.wire.message}, or a part of one, that has an error code. */
public interface WithError {
    /** The message may be null, and is dropped if there is no field for it. */
    void setError(short code, String message);
}
