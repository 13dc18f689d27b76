package io.minikafka.broker.overload;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gives one answer to all who ask before it is begun. So the thread that makes it has one task at a time for this question, however
 * many clients ask, and it has none left for clients that have gone.
 *
 * <p>Threads: any; the monitor guards everything.
 */
public final class SingleFlight<T> {
    private final Supplier<CompletableFuture<T>> making;
    private CompletableFuture<T> next; // null unless somebody waits for an answer that is not begun
    private boolean busy;

    /** @param making begins an answer, on any thread */
    public SingleFlight(Supplier<CompletableFuture<T>> making) {
        this.making = making;
    }

    /** Completes with an answer that is begun after this call. */
    public CompletableFuture<T> get() {
        CompletableFuture<T> mine;
        synchronized (this) {
            if (next != null) {
                return next;
            }
            next = new CompletableFuture<>();
            mine = next;
            if (busy) {
                return mine;
            }
            busy = true;
        }
        beginNext();
        return mine;
    }

    private void beginNext() {
        CompletableFuture<T> begun;
        synchronized (this) {
            begun = next;
            next = null;
            busy = begun != null;
        }
        if (begun != null) {
            made().whenComplete((answer, failure) -> {
                beginNext();
                if (failure == null) {
                    begun.complete(answer);
                } else {
                    begun.completeExceptionally(failure);
                }
            });
        }
    }

    private CompletableFuture<T> made() {
        try {
            return making.get();
        } catch (Throwable t) { // errors too: nobody else would end the answer
            return CompletableFuture.failedFuture(t);
        }
    }
}
