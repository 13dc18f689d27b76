package io.minikafka.consumer;

import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.Receive;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Futures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * An acknowledgement that the next {@code receive} may carry. It only finishes records, so it is safe to send again.
 *
 * <p>Threads: the polling thread, until it hands the object to the event loop.
 */
final class DeferredAccepts {
    final CompletableFuture<Acknowledge.Result> result = new CompletableFuture<>();
    private final Connection connection;
    private final Acknowledge.Request request;
    private final Supplier<CompletableFuture<Acknowledge.Result>> alone;
    private boolean isSent;

    /** @param alone sends the request by itself */
    DeferredAccepts(
            Connection connection, Acknowledge.Request request, Supplier<CompletableFuture<Acknowledge.Result>> alone) {
        this.connection = connection;
        this.request = request;
        this.alone = alone;
    }

    static boolean onlyFinishes(Acknowledge.Request request) {
        return request.partitions.stream()
                .flatMap(partition -> partition.ranges.stream())
                .allMatch(range -> range.type == Acknowledge.Type.ACCEPT || range.type == Acknowledge.Type.GAP);
    }

    boolean canBeCarriedOn(Connection next) {
        return !isSent && connection.equals(next);
    }

    /** The request with these acknowledgements. It does not wait for records, because that would delay their outcome. */
    Receive.Request addTo(Receive.Request receive) {
        isSent = true;
        return receive.acknowledging(request.partitions, 0);
    }

    void answered(Receive.Result answer) {
        result.complete(new Acknowledge.Result(List.of(), answer.acknowledged.orElse(List.of()), answer.lockMs));
    }

    /** A refusal of the {@code receive}, for example because of another topic, says nothing about the acknowledgements. */
    void failed(Throwable failure) {
        if (connection.isOpen()) {
            sendAlone();
        } else {
            result.completeExceptionally(failure);
        }
    }

    void sendUnlessCarried() {
        if (!isSent) {
            isSent = true;
            sendAlone();
        }
    }

    private void sendAlone() {
        alone.get().whenComplete((answer, failure) -> Futures.complete(result, answer, failure));
    }
}
