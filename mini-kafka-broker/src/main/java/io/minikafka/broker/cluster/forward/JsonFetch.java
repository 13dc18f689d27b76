package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.request.Client;
import io.minikafka.common.rpc.JsonObject;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One {@code fetch} of JSON records from the leaders. It first reads what all of them have. If that is nothing, it waits until one of them
 * has records.
 *
 * <p>Threads: the client's event loop asks; any may answer.
 */
final class JsonFetch {
    /** Another broker's answer is in memory as a whole. */
    private static final int MAX_BYTES = 16 << 20;

    /** A leader does not know when the client has gone. So it waits only for a short time, and is then asked again. */
    private static final int MAX_WAIT_MS = 500;

    private final JsonObject params;
    private final Function<JsonObject, Split<JsonObject>> split;
    private final Brokers brokers;
    private final Client client;
    private final CompletableFuture<Void> end = new CompletableFuture<>(); // completes when it must not wait any more
    private final CompletableFuture<JsonObject> answer = new CompletableFuture<>();

    JsonFetch(JsonObject params, Function<JsonObject, Split<JsonObject>> split, Brokers brokers, Client client) {
        this.params = params;
        this.split = split;
        this.brokers = brokers;
        this.client = client;
    }

    /** @param waits is run on the event loop if there are no records yet, or if a leader is slow */
    CompletableFuture<JsonObject> ask(Runnable waits) {
        boolean wantsRecords = params.int32("minBytes", 0, Integer.MAX_VALUE, 1) > 0;
        int maxWaitMs = params.int32("maxWaitMs", 0, Integer.MAX_VALUE, 500);
        client.inFlight().waitFor(end);
        CompletableFuture<JsonObject> now = parts(0).askAll(brokers, client, 0);
        Future<?> slow = client.channel().eventLoop().schedule(waits, MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        now.whenComplete((result, failure) -> slow.cancel(false));
        whenAnswered(now, wantsRecords && maxWaitMs > 0, nothing -> {
            waits.run();
            await(nothing, maxWaitMs);
        });
        return answer.whenComplete((result, failure) -> end.complete(null));
    }

    private Split<JsonObject> parts(int waitMs) {
        int maxBytes = Math.min(MAX_BYTES, params.int32("maxBytes", 0, Integer.MAX_VALUE, MAX_BYTES));
        return split.apply(params.with("maxBytes", (long) maxBytes).with("maxWaitMs", (long) waitMs));
    }

    /** Answers with the result, unless it has no news and the fetch may wait. Then runs {@code goOn} on the event loop. */
    private void whenAnswered(CompletableFuture<JsonObject> asked, boolean mayWait, Consumer<JsonObject> goOn) {
        asked.thenCompose(result -> !mayWait || hasNews(result.list("partitions", element -> element))
                        ? CompletableFuture.runAsync(() -> answer.complete(result), Runnable::run)
                        : CompletableFuture.runAsync(() -> goOn.accept(result), client::later))
                .exceptionally(failure -> {
                    answer.completeExceptionally(failure);
                    return null;
                });
    }

    private void await(JsonObject nothing, long leftMs) {
        if (leftMs <= 0 || end.isDone() || !client.isOpen() || client.inFlight().isDraining()) {
            answer.complete(nothing);
            return;
        }
        int waitMs = (int) Math.min(leftMs, MAX_WAIT_MS);
        long startNanos = System.nanoTime();
        whenAnswered(firstNews(nothing, waitMs), true, again -> {
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            await(again, tookMs < waitMs ? 0 : leftMs - tookMs); // leaders answer early if they lack memory
        });
    }

    private CompletableFuture<JsonObject> firstNews(JsonObject nothing, int waitMs) {
        CompletableFuture<JsonObject> first = new CompletableFuture<>();
        Split<JsonObject> waiting = parts(waitMs);
        List<CompletableFuture<Split.Part>> parts = waiting.ask(brokers, client, waitMs);
        parts.forEach(part -> part.thenAccept(answered -> {
            if (hasNews(answered.answers())) {
                first.complete(waiting.replaced(nothing, answered));
            }
        }));
        waiting.whole(parts).whenComplete((all, failure) -> first.complete(failure == null ? all : nothing));
        return first;
    }

    private static boolean hasNews(List<JsonObject> partitions) {
        return partitions.stream()
                .anyMatch(partition -> partition.has("error")
                        || partition.has("diverging")
                        || partition.has("nextOffset")
                        || partition.has("preferredReplica")
                        || !partition.listOrEmpty("records", record -> record).isEmpty());
    }
}
