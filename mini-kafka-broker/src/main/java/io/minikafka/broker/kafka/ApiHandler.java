package io.minikafka.broker.kafka;

import io.minikafka.common.error.BrokerException;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.WireWriter;

/**
 * Serves one API.
 *
 * @param reader reads a request
 * @param handler serves it, on the client's event loop and without waiting
 * @param failure makes the answer to a request that failed as a whole
 * @param writer writes an answer
 */
record ApiHandler<Q, R>(
        KafkaApi api, Reader<Q> reader, Handler<Q, R> handler, Failure<Q, R> failure, Writer<R> writer) {
    @FunctionalInterface
    public interface Reader<Q> {
        Q read(WireReader in, int version);
    }

    @FunctionalInterface
    public interface Handler<Q, R> {
        void handle(Q request, KafkaCall<R> call);
    }

    @FunctionalInterface
    public interface Failure<Q, R> {
        /** {@link KafkaCall#code} gives the code for {@code failure}. */
        R answer(Q request, KafkaCall<R> call, BrokerException failure);
    }

    @FunctionalInterface
    public interface Writer<R> {
        void write(R answer, WireWriter out, int version);
    }
}
