package io.minikafka.broker.overload;

import io.minikafka.common.rpc.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Offload: single flight. All callers that come before a computation begins share its result. So the thread that computes has one
 * task at a time for this result, however many clients call, and none is left over for clients that have disconnected.
 *
 * <p>Threads: any; the monitor guards everything.
 */
public final class SingleFlight<T> {
    private final Supplier<CompletableFuture<T>> computation;
    private CompletableFuture<T> next; // null unless a caller waits for a computation that has not begun
    private boolean busy;

    /** @param computation begins a computation, on any thread */
    public SingleFlight(Supplier<CompletableFuture<T>> computation) {
        this.computation = computation;
    }

    /** Completes with the result of a computation that begins after this call. */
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
            Futures.guarded(computation).whenComplete((result, failure) -> {
                beginNext();
                Futures.complete(begun, result, failure);
            });
        }
    }
}
