package io.minikafka.wire;

/** A response of {@link io.minikafka.wire.message}. */
public interface BrokerResponse {
    void write(WireWriter out, int version);
}
