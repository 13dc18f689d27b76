package io.minikafka.admin;

import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A request for several elements, each with its own result. Elements with a retriable error are requested again without
 * the others.
 *
 * <p>Threads: the event loop after the start.
 */
final class Batch<K, E, V> {
    /**
     * These errors are retriable for producers and consumers, because a topic may be created later. An administrator
     * wants to know at once that the topic does not exist or the disk is broken.
     */
    private static final Set<ErrorCode> TOLD_AT_ONCE = EnumSet.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.ELECTION_NOT_NEEDED);

    private final Map<K, E> pending = new LinkedHashMap<>();
    private final Map<K, CompletableFuture<V>> futures = new LinkedHashMap<>();
    private final Function<List<E>, CompletableFuture<List<Outcome<V>>>> ask;

    private Batch(Function<List<E>, CompletableFuture<List<Outcome<V>>>> ask) {
        this.ask = ask;
    }

    /** The result of one element. */
    static final class Outcome<V> {
        private final V value;
        private final Optional<RpcError> error;

        /** {@code value} is ignored if there is an error. */
        Outcome(V value, Optional<RpcError> error) {
            this.value = value;
            this.error = error;
        }
    }

    /**
     * Starts the requests.
     *
     * @param ask sends one request for some elements; the outcomes have their order
     */
    static <K, A, E, V> AdminResults<K, V> start(
            AdminCalls calls,
            String what,
            Map<K, A> wanted,
            BiFunction<K, A, E> element,
            Function<List<E>, CompletableFuture<List<Outcome<V>>>> ask) {
        Batch<K, E, V> batch = new Batch<>(ask);
        wanted.forEach((key, argument) -> batch.pending.put(key, element.apply(key, argument)));
        wanted.keySet().forEach(key -> batch.futures.put(key, new CompletableFuture<>()));
        if (!wanted.isEmpty()) {
            String shown = what.length() > 500 ? what.substring(0, 500) + "…" : what; // it names all elements
            calls.retrying(shown, batch::attempt).whenComplete((done, failure) -> batch.end(failure));
        }
        return new AdminResults<>(batch.futures);
    }

    /** The same for elements that are their own keys. Duplicates count once. */
    static <K, V> AdminResults<K, V> start(
            AdminCalls calls,
            String what,
            Collection<K> keys,
            Function<List<K>, CompletableFuture<List<Outcome<V>>>> ask) {
        Map<K, K> wanted = new LinkedHashMap<>();
        keys.forEach(key -> wanted.put(key, key));
        return start(calls, what, wanted, (key, same) -> key, ask);
    }

    /** Asks for all elements that are left, in as many requests as that takes. */
    private CompletableFuture<Void> attempt() {
        List<K> keys = List.copyOf(pending.keySet());
        List<E> elements = List.copyOf(pending.values());
        CompletableFuture<Void> attempt = CompletableFuture.completedFuture(null);
        for (int from = 0; from < keys.size(); from += ApiRequest.MAX_NAMES) {
            int start = from;
            int end = Math.min(keys.size(), from + ApiRequest.MAX_NAMES);
            attempt = attempt.thenCompose(before -> ask.apply(elements.subList(start, end)))
                    .thenAccept(outcomes -> take(keys.subList(start, end), outcomes));
        }
        return attempt;
    }

    /** @throws BrokerException if elements are still pending and worth a retry */
    private void take(List<K> asked, List<Outcome<V>> outcomes) {
        if (outcomes.size() != asked.size()) {
            throw new BrokerException(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "the broker was asked for " + asked.size() + " elements and answered " + outcomes.size());
        }
        BrokerException again = null;
        for (int i = 0; i < asked.size(); i++) {
            Outcome<V> outcome = outcomes.get(i);
            K key = asked.get(i);
            if (outcome.error.isEmpty()) {
                pending.remove(key);
                futures.get(key).complete(outcome.value);
            } else if (isTransient(outcome.error.get().code)) {
                again = outcome.error.get().exception();
            } else {
                pending.remove(key);
                futures.get(key).completeExceptionally(outcome.error.get().exception());
            }
        }
        if (again != null) {
            throw again;
        }
    }

    private static boolean isTransient(ErrorCode code) {
        return code.retriable() && !TOLD_AT_ONCE.contains(code);
    }

    private void end(Throwable failure) {
        if (failure != null) {
            futures.values().forEach(future -> future.completeExceptionally(failure));
        }
    }
}
