package io.minikafka.broker.feature;

import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.request.Responder;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Sends requests as if a client had sent them. This broker serves its own part, and forwards the rest.
 *
 * <p>Threads: any, but {@link #call} and {@link #await} wait, and so are not for an event loop.
 *
 * @param forwarder empty on a single broker
 */
public record CallsOfClient(Client client, Dispatcher dispatcher, Optional<Forwarder> forwarder) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Forwarding.Origin FOR_THE_CLUSTER = new Forwarding.Origin(true, OptionalInt.empty());

    /** A result of this broker. The receiver has to close the regions. */
    public record Served(ApiMessage result, List<LogRegion> regions) {}

    /** Runs {@code rule}, which makes calls, on a thread that may wait. It does not begin if the client has disconnected. */
    public <R> CompletableFuture<R> runOn(Executor thread, Supplier<R> rule) {
        Supplier<R> work = () -> {
            if (!client.isOpen()) {
                throw new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the client has disconnected");
            }
            return rule.get();
        };
        try {
            return CompletableFuture.supplyAsync(work, thread);
        } catch (RejectedExecutionException e) {
            throw Busy.with("requests for this", e);
        }
    }

    /** Sends a request, waits for its result, and throws its error. */
    public <R extends ApiMessage> R call(ApiRequest<R> request) {
        return await(request, calling(request));
    }

    /** As {@link #call}, without waiting. */
    @SuppressWarnings("unchecked") // the method table ties each request to the class of its result
    public <R extends ApiMessage> CompletableFuture<R> calling(ApiRequest<R> request) {
        Optional<Forwarding.Forwarded> elsewhere = forwarder.isPresent()
                ? forwarder.get().route(request.method(), Brokers.read(request), FOR_THE_CLUSTER)
                : Optional.empty();
        if (elsewhere.isPresent()) {
            return CompletableFuture.completedFuture(elsewhere.get())
                    .thenComposeAsync(
                            asking -> asking.ask(client, () -> {}).thenApply(ApiMessage.class::cast), client::later)
                    .thenApply(result -> request.readResult(Brokers.read(result)));
        }
        return callingHere(request, ByteBuffer.allocate(0)).thenApply(served -> {
            served.regions.forEach(LogRegion::close);
            return (R) served.result;
        });
    }

    /** Has this broker serve a request with these record batches. */
    public CompletableFuture<Served> callingHere(ApiRequest<?> request, ByteBuffer batches) {
        OwnResponse own = new OwnResponse(new CompletableFuture<>());
        client.later(
                () -> dispatcher.dispatchPart(client, request.method(), request, Unpooled.wrappedBuffer(batches), own));
        return own.served;
    }

    public static <T> T await(ApiRequest<?> request, CompletableFuture<T> result) {
        try {
            try {
                return result.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                result.completeExceptionally(new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        request.methodName() + " took longer than " + TIMEOUT.toSeconds() + " s",
                        e));
                return result.get(); // the result may have come first, and has regions to close
            }
        } catch (ExecutionException e) {
            throw BrokerException.of(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "this broker stops", e);
        }
    }

    private record OwnResponse(CompletableFuture<Served> served) implements Responder<ApiMessage> {
        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            if (!served.complete(new Served(result, regions))) {
                regions.forEach(LogRegion::close);
            }
            return result.firstError();
        }

        @Override
        public void error(BrokerException failure) {
            served.completeExceptionally(failure);
        }

        /** The error is not retriable, so that an open transaction is aborted at once. */
        @Override
        public void none() {
            error(new BrokerException(ErrorCode.TRANSACTION_ABORTABLE, "the client has disconnected"));
        }
    }
}
