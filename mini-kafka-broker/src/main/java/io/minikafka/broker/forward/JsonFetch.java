package io.minikafka.broker.forward;

import io.minikafka.broker.request.Client;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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
        Rounds rounds = new Rounds(this, brokers, client, new CompletableFuture<>(), new CompletableFuture<>());
        client.waitFor(rounds.end);
        rounds.ask(mayWait ? waitMs : 0);
        return rounds.answer.whenComplete((result, failure) -> rounds.end.complete(null));
    }

    /** @param end completes when the fetch may wait no longer, for example because the client has gone */
    private record Rounds(
            JsonFetch fetch,
            Brokers brokers,
            Client client,
            CompletableFuture<Void> end,
            CompletableFuture<JsonObject> answer) {
        void ask(long leftMs) {
            int waitMs = (int) Math.min(leftMs, MAX_WAIT_MS);
            long startNanos = System.nanoTime();
            fetch.askOnce(brokers, client, waitMs)
                    .thenAccept(result -> {
                        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                        // A leader that answers early has a reason, such as a lack of memory.
                        if (tookMs < waitMs || tookMs >= leftMs || hasNews(result.list("partitions", one -> one))) {
                            answer.complete(result);
                        } else {
                            client.later(() -> goOn(result, leftMs - tookMs));
                        }
                    })
                    .exceptionally(failure -> {
                        answer.completeExceptionally(failure);
                        return null;
                    });
        }

        private void goOn(JsonObject nothing, long leftMs) {
            if (end.isDone() || !client.isOpen() || client.isDraining()) {
                answer.complete(nothing);
            } else {
                ask(leftMs);
            }
        }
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
                        || partition.has("diverging")
                        || partition.has("preferredReplica")
                        || !partition.listOrEmpty("records", record -> record).isEmpty());
    }
}
