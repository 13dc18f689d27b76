package io.minikafka.serializers;

import io.minikafka.common.error.BrokerException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Makes blocking calls of the registry, and repeats each until it has a result or an error that is not retriable.
 *
 * <p>Threads: any. The calls take turns on one daemon thread, which exists only while there is work.
 */
final class BackgroundCalls implements AutoCloseable {
    private static final int MAX_WAITING = 1000;

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING), BackgroundCalls::newThread);

    private volatile BrokerException lastFailure; // written by the thread; null after a success

    private static Thread newThread(Runnable work) {
        Thread thread = new Thread(work, "mini-kafka-schemas");
        thread.setDaemon(true);
        return thread;
    }

    <T> CompletableFuture<T> start(Supplier<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        enqueue(call, result);
        return result;
    }

    /** The error after which a call was last repeated, unless one has succeeded since. */
    Optional<BrokerException> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    private <T> void enqueue(Supplier<T> call, CompletableFuture<T> result) {
        try {
            thread.execute(() -> attempt(call, result));
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new IllegalStateException(
                    thread.isShutdown()
                            ? "the serializer is closed"
                            : MAX_WAITING + " other schemas already wait for the registry, which is the limit"));
        }
    }

    private <T> void attempt(Supplier<T> call, CompletableFuture<T> result) {
        try {
            T answer = call.get();
            lastFailure = null;
            result.complete(answer);
        } catch (RuntimeException | Error e) {
            if (e instanceof BrokerException && ((BrokerException) e).retriable()) {
                lastFailure = (BrokerException) e;
                enqueue(call, result);
            } else {
                result.completeExceptionally(e);
            }
        }
    }

    /** Calls that have not begun never complete. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
