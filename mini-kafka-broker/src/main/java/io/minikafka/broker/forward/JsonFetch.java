package io.minikafka.broker.forward;

import io.minikafka.broker.request.Client;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** {@code fetch} of JSON records from the leaders. Ends as soon as one of them has records. Threads: any. */
record JsonFetch(JsonObject params, Function<JsonObject, Split<JsonObject>> split) {
    /** Another broker's answer is in memory as a whole. */
    private static final int MAX_BYTES = 16 << 20;

    /** A leader does not know when the client has gone. So it waits only for a short time, and is then asked again. */
    private static final int MAX_WAIT_MS = 500;

    /** On the client's event loop. */
    CompletableFuture<JsonObject> ask(Brokers brokers, Client client) {
        boolean mayWait = params.int32("minBytes", 0, Integer.MAX_VALUE, 1) > 0;
        int waitMs = params.int32("maxWaitMs", 0, Integer.MAX_VALUE, 500);
        CompletableFuture<JsonObject> answer = new CompletableFuture<>();
        askUntil(answer, brokers, client, mayWait ? waitMs : 0);
        return answer;
    }

    private void askUntil(CompletableFuture<JsonObject> answer, Brokers brokers, Client client, int leftMs) {
        int waitMs = Math.min(leftMs, MAX_WAIT_MS);
        askOnce(brokers, client, waitMs)
                .thenAccept(result -> {
                    if (waitMs == leftMs || hasNews(result.list("partitions", element -> element))) {
                        answer.complete(result);
                    } else {
                        client.later(() -> {
                            if (client.isOpen() && !client.isDraining() && !client.mustLogIn()) {
                                askUntil(answer, brokers, client, leftMs - waitMs);
                            } else {
                                answer.complete(result);
                            }
                        });
                    }
                })
                .exceptionally(failure -> {
                    answer.completeExceptionally(failure);
                    return null;
                });
    }

    private CompletableFuture<JsonObject> askOnce(Brokers brokers, Client client, int waitMs) {
        int maxBytes = Math.min(MAX_BYTES, params.int32("maxBytes", 0, Integer.MAX_VALUE, MAX_BYTES));
        JsonObject limited = params.with("maxBytes", (long) maxBytes).with("maxWaitMs", (long) waitMs);
        Split<JsonObject> waiting = split.apply(limited);
        if (waiting.brokerCount() == 1) {
            return waiting.askAll(brokers, client, waitMs);
        }
        CompletableFuture<JsonObject> now =
                split.apply(limited.with("maxWaitMs", 0L)).askAll(brokers, client, 0);
        return waitMs > 0
                ? now.thenCompose(result -> hasNews(result.list("partitions", element -> element))
                        ? CompletableFuture.completedFuture(result)
                        : firstNews(result, waiting, brokers, client, waitMs))
                : now;
    }

    private static CompletableFuture<JsonObject> firstNews(
            JsonObject nothing, Split<JsonObject> waiting, Brokers brokers, Client client, int waitMs) {
        CompletableFuture<JsonObject> first = new CompletableFuture<>();
        List<CompletableFuture<Split.Part>> parts = waiting.ask(brokers, client, waitMs);
        parts.forEach(part -> part.thenAccept(answered -> {
            if (hasNews(answered.answers())) {
                first.complete(waiting.replaced(nothing, answered));
            }
        }));
        CompletableFuture.allOf(parts.toArray(new CompletableFuture<?>[0])).thenRun(() -> first.complete(nothing));
        return first;
    }

    private static boolean hasNews(List<JsonObject> partitions) {
        return partitions.stream()
                .anyMatch(partition -> partition.has("error")
                        || !partition.listOrEmpty("records", record -> record).isEmpty());
    }
}
