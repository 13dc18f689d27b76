package io.minikafka.broker.feature.queue.rules;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Sends the requests of the queue rules as if a client had sent them.
 *
 * <p>Threads: one that may wait, and so no event loop.
 *
 * @param maxMetadataBytes {@code offset.metadata.max.bytes}
 * @param producerByteRate the user's quota, or {@link Long#MAX_VALUE}. A step copies what that allows in a second
 */
public record QueueCalls(CallsOfClient calls, int maxMetadataBytes, long producerByteRate) {
    /** A result with its attachment. */
    record Response<R>(R result, ByteBuffer batches) {}

    <R extends ApiMessage> R call(ApiRequest<R> request) {
        return calls.call(request);
    }

    /** Sends a request with record batches, or for them, once to the leader of the partition. */
    <R extends ApiMessage> Response<R> callLeader(TopicPartition partition, ApiRequest<R> request, ByteBuffer batches) {
        if (batches.hasRemaining()) {
            long bytes = batches.remaining();
            calls.client().later(() -> calls.dispatcher().produced(calls.client(), bytes));
        }
        Optional<Forwarder> forwarder = calls.forwarder();
        OptionalInt leader = forwarder.isPresent() ? forwarder.get().leaders().of(partition) : OptionalInt.empty();
        if (leader.isEmpty() || leader.getAsInt() == forwarder.get().brokers().self()) {
            return callHere(request, batches); // this broker can say why there is no leader
        }
        return CallsOfClient.await(
                request,
                forwarder.get().brokers().exchange(calls.client(), leader.getAsInt(), request, batches, Response::new));
    }

    @SuppressWarnings("unchecked") // the method table ties each request to the class of its result
    private <R extends ApiMessage> Response<R> callHere(ApiRequest<R> request, ByteBuffer batches) {
        CallsOfClient.Served served = CallsOfClient.await(request, calls.callingHere(request, batches));
        try {
            ByteBuffer all = ByteBuffer.allocate(
                    served.regions().stream().mapToInt(LogRegion::sizeInBytes).sum());
            served.regions().forEach(region -> all.put(region.readFully()));
            return new Response<>((R) served.result(), all.flip());
        } finally {
            served.regions().forEach(LogRegion::close);
        }
    }

    String user() {
        return calls.client().access().principal();
    }

    /** The audit log does not show this question. */
    boolean allows(AclOperation operation, ResourceType type, String name) {
        return calls.client().access().allows(operation, type, name);
    }

    /** Lets a change be refused before its first request. */
    void require(AclOperation operation, ResourceType type, String name) {
        calls.client().access().require(operation, type, name);
    }
}
