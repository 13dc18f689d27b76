package io.minikafka.broker.request;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Serves one method. Knows API objects and buffers, but no protocol. */
@FunctionalInterface
public interface Handler<Q extends ApiRequest<R>, R extends ApiMessage> {
    /**
     * Serves one request on the client's event loop, without waiting: sooner or later, on any thread, it completes
     * {@code exchange}. An exception is answered too.
     */
    void handle(Q request, Exchange<R> exchange);

    /** Answers with what {@code asking} finds for the sender. */
    static <Q extends ApiRequest<R>, R extends ApiMessage> Handler<Q, R> of(
            BiFunction<Access, Q, CompletableFuture<R>> asking) {
        return (request, exchange) ->
                exchange.replyWith(asking.apply(exchange.client().access(), request));
    }

    /** The same for a method whose result does not depend on the sender. */
    static <Q extends ApiRequest<R>, R extends ApiMessage> Handler<Q, R> ofRequest(
            Function<Q, CompletableFuture<R>> asking) {
        return (request, exchange) -> exchange.replyWith(asking.apply(request));
    }
}
