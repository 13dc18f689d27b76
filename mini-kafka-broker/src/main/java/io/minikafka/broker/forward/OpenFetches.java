package io.minikafka.broker.forward;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Limits the fetches of each address that another broker has not answered yet. Each may have a long answer, which that broker makes even
 * if the client has gone.
 *
 * <p>Threads: any.
 */
final class OpenFetches {
    /** Half of the unanswered requests at which a broker stops reading from a connection. */
    static final int MAX = 500;

    private final Map<Key, Integer> counts = new ConcurrentHashMap<>();

    private record Key(ClientKey client, int broker) {}

    /** Sends a fetch of a client of {@code host} with {@code asking}, or fails if there are too many. */
    <T> CompletableFuture<T> ask(String host, int broker, Supplier<CompletableFuture<T>> asking) {
        Key key = new Key(ClientKey.of(host), broker);
        CompletableFuture<T> answer = counts.merge(key, 1, Integer::sum) <= MAX
                ? asking.get()
                : CompletableFuture.failedFuture(BrokerException.ofElement(
                        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                        "too many fetches from " + host + " wait for broker " + broker + "; allowed: " + MAX
                                + ". Ask that broker itself, or try again later"));
        return answer.whenComplete(
                (result, failure) -> counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
    }
}
