package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.request.Responder;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.queue.QueueCalls;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends the requests of the queue rules as if a client had sent them. This broker serves its own part, and forwards the rest.
 *
 * <p>Threads: one that may wait, and so no event loop.
 *
 * @param forwarder empty on a single broker
 */
record CallsOfClient(Client client, Dispatcher dispatcher, Optional<Forwarder> forwarder, int maxMetadataBytes)
        implements QueueCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Forwarding.Origin FOR_THE_CLUSTER = new Forwarding.Origin(true, OptionalInt.empty());

    @Override
    public <R extends ApiMessage> R call(ApiRequest<R> request) {
        if (forwarder.isPresent()) {
            Optional<Forwarding.Forwarded> elsewhere =
                    forwarder.get().route(request.method(), Brokers.read(request), FOR_THE_CLUSTER);
            if (elsewhere.isPresent()) {
                CompletableFuture<ApiMessage> result = CompletableFuture.completedFuture(elsewhere.get())
                        .thenComposeAsync(
                                asking -> asking.ask(client, () -> {}).thenApply(ApiMessage.class::cast),
                                client::later);
                return request.readResult(Brokers.read(await(request, result)));
            }
        }
        return callHere(request, ByteBuffer.allocate(0)).result;
    }

    @Override
    public <R extends ApiMessage> Response<R> callLeader(
            TopicPartition partition, ApiRequest<R> request, ByteBuffer batches) {
        OptionalInt leader = forwarder.isPresent() ? forwarder.get().leaders().of(partition) : OptionalInt.empty();
        if (leader.isEmpty() || leader.getAsInt() == forwarder.get().brokers().self()) {
            return callHere(request, batches); // this broker can say why there is no leader
        }
        return await(
                request,
                forwarder.get().brokers().exchange(client, leader.getAsInt(), request, batches, Response::new));
    }

    @SuppressWarnings("unchecked") // the method table ties each request to the class of its result
    private <R extends ApiMessage> Response<R> callHere(ApiRequest<R> request, ByteBuffer batches) {
        OwnResponse own = new OwnResponse(new CompletableFuture<>());
        client.later(
                () -> dispatcher.dispatchPart(client, request.method(), request, Unpooled.wrappedBuffer(batches), own));
        Served served = await(request, own.served);
        try {
            ByteBuffer all = ByteBuffer.allocate(
                    served.regions.stream().mapToInt(LogRegion::sizeInBytes).sum());
            served.regions.forEach(region -> all.put(region.readFully()));
            return new Response<>((R) served.result, all.flip());
        } finally {
            served.regions.forEach(LogRegion::close);
        }
    }

    private static <T> T await(ApiRequest<?> request, CompletableFuture<T> result) {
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

    @Override
    public String user() {
        return client.access().principal();
    }

    @Override
    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return client.access().allows(operation, type, name);
    }

    @Override
    public void require(AclOperation operation, ResourceType type, String name) {
        client.access().require(operation, type, name);
    }

    private record Served(ApiMessage result, List<LogRegion> regions) {}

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
