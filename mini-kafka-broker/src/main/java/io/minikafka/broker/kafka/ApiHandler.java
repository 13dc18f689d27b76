package io.minikafka.broker.kafka;

import io.minikafka.common.error.BrokerException;
import io.minikafka.wire.BrokerResponse;
import io.minikafka.wire.ServedApi;

/**
 * Serves one API.
 *
 * @param reader reads a request
 * @param handler serves it, on the client's event loop and without waiting
 * @param failure makes the answer to a request that failed as a whole
 */
record ApiHandler<Q, R extends BrokerResponse>(
        KafkaApi api, ServedApi.Reader<Q> reader, Handler<Q, R> handler, Failure<Q, R> failure) {
    @FunctionalInterface
    public interface Handler<Q, R extends BrokerResponse> {
        void handle(Q request, KafkaCall<R> call);
    }

    @FunctionalInterface
    public interface Failure<Q, R extends BrokerResponse> {
        /** {@link KafkaCall#code} gives the code for {@code failure}. */
        R answer(Q request, KafkaCall<R> call, BrokerException failure);
    }
}
