package io.minikafka.admin;

import io.minikafka.common.client.Backoff;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcCall;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs the calls of an admin client, with retries and a time limit, until the client is closed.
 *
 * <p>Threads: the event loop owns the calls in flight; any thread may call the methods.
 */
final class AdminCalls {
    /** The time for the response of a broker that has waited until the deadline. That response says why the call has failed. */
    private static final long RESPONSE_MS = 2_000;

    /** Keeps a deadline in nanoseconds from overflowing. */
    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    private final ClientThread thread;
    private final EventLoop loop;
    private final ClusterClient cluster;
    private final Routes routes;
    private final Retrier retrier;
    private final long apiTimeoutMs;
    private final Map<Long, CompletableFuture<?>> underWay = new HashMap<>(); // by call number
    private long lastCall;
    private volatile boolean closed; // written by the thread that closes

    AdminCalls(AdminConfig config) {
        String id = config.client.clientId;
        this.thread = new ClientThread(id.isEmpty() ? "mini-kafka-admin" : "mini-kafka-admin-" + id);
        this.loop = thread.loop();
        this.cluster = new ClusterClient(config.client, loop, (method, params) -> {});
        this.routes = new Routes(cluster);
        Backoff backoff = new Backoff(config.client.retryBackoffMs, config.client.retryBackoffMaxMs, new Random());
        this.retrier = new Retrier(loop, backoff, System::nanoTime);
        this.apiTimeoutMs = config.apiTimeoutMs;
    }

    /** Only for attempts, which run on the event loop. */
    Routes routes() {
        return routes;
    }

    /** Sends one request to any broker, with retries. */
    <R> CompletableFuture<R> call(String what, RpcCall<R> request) {
        return retrying(what, () -> send(request));
    }

    /** Sends one request without retries, because it may not be safe to repeat. */
    <R> CompletableFuture<R> callOnce(String what, RpcCall<R> request) {
        return start(what, deadline -> retrier.run(what, () -> send(request), failure -> {}, Retrier.ONCE));
    }

    /** Runs {@code attempt} on the event loop until it succeeds or fails with an error that is not retriable. */
    <R> CompletableFuture<R> retrying(String what, Supplier<CompletableFuture<R>> attempt) {
        return start(
                what,
                deadline -> retrier.run(what, attempt, failure -> cluster.coordinatorFailed(failure.code()), deadline));
    }

    /** As {@link #retrying}, with its own timeout, for attempts that let the broker wait until the deadline that they are given. */
    <R> CompletableFuture<R> waiting(String what, Duration timeout, LongFunction<CompletableFuture<R>> attempt) {
        long timeoutMs = (timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT).toMillis();
        return start(what, timeoutMs + RESPONSE_MS, timeoutMs + " ms", end -> {
            long deadline = end - TimeUnit.MILLISECONDS.toNanos(RESPONSE_MS);
            return retrier.run(what, () -> attempt.apply(deadline), failure -> {}, deadline);
        });
    }

    /** Sends the request to any broker, once. */
    <R> CompletableFuture<R> send(RpcCall<R> request) {
        return cluster.callAny(request);
    }

    /** Sends the request to this broker, once. */
    <R> CompletableFuture<R> send(Connection broker, RpcCall<R> request) {
        return cluster.call(broker, request);
    }

    private <R> CompletableFuture<R> start(String what, LongFunction<CompletableFuture<R>> work) {
        return start(what, apiTimeoutMs, apiTimeoutMs + " ms (default.api.timeout.ms)", work);
    }

    /** {@code limit} is the time limit as the error names it, and {@code work} gets the deadline in ns. */
    private <R> CompletableFuture<R> start(
            String what, long timeoutMs, String limit, LongFunction<CompletableFuture<R>> work) {
        if (closed) {
            throw closedException();
        }
        CompletableFuture<R> result = new CompletableFuture<>();
        try {
            loop.execute(() -> startOnLoop(what, timeoutMs, limit, work, result));
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(closedException());
        }
        return result;
    }

    private <R> void startOnLoop(
            String what,
            long timeoutMs,
            String limit,
            LongFunction<CompletableFuture<R>> work,
            CompletableFuture<R> result) {
        assert loop.inEventLoop();
        long call = ++lastCall;
        underWay.put(call, result);
        Future<?> timer = loop.schedule(
                () -> result.completeExceptionally(
                        new BrokerException(ErrorCode.REQUEST_TIMED_OUT, what + " took longer than " + limit)),
                timeoutMs,
                TimeUnit.MILLISECONDS);
        work.apply(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs)).whenComplete((value, failure) -> {
            underWay.remove(call);
            timer.cancel(false);
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(BrokerException.of(failure));
            }
        });
    }

    /** Waits at most {@code timeout} for the calls in flight. The remaining ones fail. */
    void close(Duration timeout) {
        closed = true; // rejects new calls
        if (loop.isShuttingDown()) {
            return;
        }
        if (!loop.inEventLoop()) {
            awaitIdle(timeout);
        }
        loop.execute(() -> List.copyOf(underWay.values())
                .forEach(call -> call.completeExceptionally(new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the admin client was closed before the answer; what was asked may be done or not"))));
        cluster.close();
        thread.close();
    }

    private void awaitIdle(Duration timeout) {
        CompletableFuture<Void> idle = CompletableFuture.supplyAsync(() -> new ArrayList<>(underWay.values()), loop)
                .thenCompose(Futures::allOf);
        try {
            idle.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The caller of each call gets its result; here only its end matters.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static IllegalStateException closedException() {
        return new IllegalStateException("the admin client is closed");
    }
}
