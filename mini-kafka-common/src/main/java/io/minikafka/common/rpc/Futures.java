package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Starts, combines and ends the futures of requests. Thread-safe. */
public final class Futures {
    private Futures() {}

    /** Completes when all are done, and fails then if one has failed. */
    public static CompletableFuture<Void> allOf(Collection<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(new CompletableFuture<?>[0]));
    }

    /** The same, with the results in their order. */
    public static <T> CompletableFuture<List<T>> results(List<CompletableFuture<T>> futures) {
        return allOf(futures)
                .thenApply(done -> futures.stream().map(CompletableFuture::join).collect(Collectors.toList()));
    }

    /** Starts the work. A refusal that it throws fails the future instead. */
    public static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> work) {
        try {
            return work.get();
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The same for all that it throws, errors too, where nothing else would end the request. */
    public static <T> CompletableFuture<T> guarded(Supplier<CompletableFuture<T>> work) {
        try {
            return work.get();
        } catch (Throwable t) {
            return CompletableFuture.failedFuture(t);
        }
    }

    /** Completes the future with the outcome of another one. {@code failure} is null after a success. */
    public static <T> void complete(CompletableFuture<T> future, T result, Throwable failure) {
        if (failure == null) {
            future.complete(result);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Waits for the result. Throws an unchecked failure as it is, without a {@link CompletionException} around it. */
    public static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException ? (RuntimeException) e.getCause() : e;
        }
    }
}
