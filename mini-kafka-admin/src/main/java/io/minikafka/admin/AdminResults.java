package io.minikafka.admin;

import io.minikafka.common.rpc.Futures;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The results of a call for several things, each of which succeeds or fails by itself. {@link MiniKafkaAdmin} describes
 * how futures complete.
 *
 * @param <K> what names each thing
 * @param <V> its result
 */
public final class AdminResults<K, V> {
    private final Map<K, CompletableFuture<V>> values;

    AdminResults(Map<K, CompletableFuture<V>> values) {
        this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** The future of each key, in the order of the call. */
    public Map<K, CompletableFuture<V>> values() {
        return values;
    }

    /**
     * The future of one key.
     *
     * @throws IllegalArgumentException if the call did not include it
     */
    public CompletableFuture<V> value(K key) {
        CompletableFuture<V> value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException(key + " is none of " + values.keySet());
        }
        return value;
    }

    /** Completes when all are done. Fails if one has failed, with the first failure. */
    public CompletableFuture<Map<K, V>> all() {
        CompletableFuture<Map<K, V>> all = new CompletableFuture<>();
        Futures.allOf(values.values()).whenComplete((done, failure) -> {
            Map<K, V> results = new LinkedHashMap<>();
            for (Map.Entry<K, CompletableFuture<V>> value : values.entrySet()) {
                value.getValue().whenComplete((result, why) -> {
                    if (why == null) {
                        results.put(value.getKey(), result);
                    } else {
                        all.completeExceptionally(why); // later failures have no effect
                    }
                });
            }
            all.complete(Collections.unmodifiableMap(results));
        });
        return all;
    }
}
