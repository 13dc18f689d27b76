package io.minikafka.wire;

import java.util.function.Supplier;

/** The request and the response of one API. Each request of {@link io.minikafka.wire.message} has it as its constant {@code API}. */
public record ServedApi<Q, R extends BrokerResponse>(int key, Reader<Q> reader, Supplier<R> emptyResponse) {
    @FunctionalInterface
    public interface Reader<Q> {
        Q read(WireReader in, int version);
    }
}
