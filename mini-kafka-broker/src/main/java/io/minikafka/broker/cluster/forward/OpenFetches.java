package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Admission: counts the forwarded fetches of each {@link ClientKey} that wait for another broker, and rejects those above a limit. Each
 * may have a large response, which that broker makes even if the client has disconnected.
 *
 * <p>Threads: any.
 */
final class OpenFetches {
    /** Half of the requests in flight at which a broker stops reading from a connection. */
    static final int MAX = 500;

    private final Map<Key, Integer> counts = new ConcurrentHashMap<>();

    private record Key(ClientKey client, int broker) {}

    /** Sends a fetch of a client of {@code host} with {@code call}, or fails if there are too many. */
    <T> CompletableFuture<T> send(String host, int broker, Supplier<CompletableFuture<T>> call) {
        Key key = new Key(ClientKey.of(host), broker);
        CompletableFuture<T> response = counts.merge(key, 1, Integer::sum) <= MAX
                ? call.get()
                : CompletableFuture.failedFuture(BrokerException.ofElement(
                        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                        "too many fetches from " + host + " wait for broker " + broker + "; allowed: " + MAX
                                + ". Ask that broker itself, or try again later"));
        return response.whenComplete(
                (result, failure) -> counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
    }
}
