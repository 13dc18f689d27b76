package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.request.Client;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Receive;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One {@code receive} from the leaders of its topics. It asks one at a time, so that the client never holds more than it has asked
 * for: first each without waiting, then each in turn for a short time.
 *
 * <p>Threads: the client's event loop.
 */
final class JsonReceive {
    /** The longest wait at one leader, because the others may have records meanwhile. */
    private static final int TURN_MS = 100;

    private final JsonObject params;
    private final Supplier<Set<OptionalInt>> leaders;
    private final Brokers brokers;
    private final Client client;
    private final CompletableFuture<Void> end = new CompletableFuture<>(); // completes when it must not wait any more
    private final CompletableFuture<JsonObject> answer = new CompletableFuture<>();
    private final long deadlineNanos;
    private JsonObject nothing; // the last answer without records; null while all leaders have failed
    private final List<Integer> round = new ArrayList<>(); // the leaders that this round has not asked yet
    private boolean hasAskedAll;

    /** @param leaders is called for each round, because leaders may change while the request waits */
    JsonReceive(JsonObject params, Supplier<Set<OptionalInt>> leaders, Brokers brokers, Client client) {
        this.params = params;
        this.leaders = leaders;
        this.brokers = brokers;
        this.client = client;
        this.deadlineNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(
                        params.int32("maxWaitMs", 0, Integer.MAX_VALUE, Receive.DEFAULT_WAIT_MS));
    }

    /** @param waits is run on the event loop if there are no records yet, or if a leader is slow */
    CompletableFuture<JsonObject> ask(Runnable waits) {
        client.inFlight().waitFor(end);
        var slow = client.loop().schedule(waits, TURN_MS, TimeUnit.MILLISECONDS);
        askNext();
        return answer.whenComplete((result, failure) -> {
            slow.cancel(false);
            end.complete(null);
        });
    }

    private void askNext() {
        assert client.loop().inEventLoop();
        long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        int waitMs = hasAskedAll ? Math.clamp(leftMs, 0, TURN_MS) : 0;
        long nextNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        int leader = nextLeader();
        brokers.ask(client, leader, ApiMethod.RECEIVE, params.with("maxWaitMs", (long) waitMs), waitMs)
                .handleAsync(
                        (result, failure) -> {
                            if (failure == null
                                    && (result.has("partitions")
                                            || !receipts(result).isEmpty())) {
                                deliver(leader, result);
                            } else {
                                goOn(result, failure, nextNanos);
                            }
                            return null;
                        },
                        client::later)
                .exceptionally(bug -> answer.completeExceptionally(bug));
    }

    private int nextLeader() {
        if (round.isEmpty()) {
            leaders.get().forEach(leader -> leader.ifPresent(round::add));
            // In a fixed order, the records of one leader would always come first.
            Collections.shuffle(round, ThreadLocalRandom.current());
        }
        // If no partition has a leader any more, this broker reports the error.
        int leader = round.isEmpty() ? brokers.self() : round.removeLast();
        hasAskedAll |= round.isEmpty();
        return leader;
    }

    /** A leader that fails or answers early still takes its whole turn, so that this does not spin. */
    private void goOn(JsonObject result, Throwable failure, long nextNanos) {
        nothing = failure == null ? result : nothing;
        boolean isOver = end.isDone()
                || !client.isOpen()
                || client.inFlight().isDraining()
                || (hasAskedAll && deadlineNanos - System.nanoTime() <= 0);
        if (failure != null && (!BrokerException.of(failure).retriable() || (isOver && nothing == null))) {
            answer.completeExceptionally(failure);
        } else if (isOver) {
            answer.complete(nothing);
        } else {
            client.later(this::askNext, Math.max(0, nextNanos - System.nanoTime()));
        }
    }

    /**
     * Completes the request. If the client has disconnected, it releases the records, because the leader cannot see the
     * disconnect and would keep them until their locks expire.
     */
    private void deliver(int leader, JsonObject result) {
        if (!client.isOpen()) {
            JsonObject release = JsonObject.EMPTY
                    .with("group", params.string("group"))
                    .with("release", receipts(result))
                    .with("delayMs", 0L);
            brokers.ask(client, leader, ApiMethod.ACKNOWLEDGE, release);
        }
        answer.complete(result);
    }

    private static List<String> receipts(JsonObject result) {
        return result.list("records", record -> record.string("receipt"));
    }
}
