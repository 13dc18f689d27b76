package io.minikafka.broker.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Backpressure: a serial executor for the asynchronous tasks of one connection. If a task has to wait, for example a write for a new
 * topic, the later ones queue behind it; otherwise nothing is queued. The limit of requests in flight also limits the queue.
 *
 * <p>Threads: the channel's event loop.
 */
public final class OrderedTasks {
    private final Deque<Supplier<CompletableFuture<?>>> waiting = new ArrayDeque<>();
    private boolean busy; // also while a task begins
    private CompletableFuture<Void> idle; // null unless somebody waits for that

    /**
     * Runs {@code task} when the tasks before it are complete. It is complete when its future is. A task that answers its request
     * may cause the next call: that one has to wait behind the tasks that wait already.
     *
     * @param later runs a task that has waited, in a time slice of its own: there may be a thousand, of some milliseconds each
     */
    public void run(Supplier<CompletableFuture<?>> task, Consumer<Runnable> later) {
        if (busy) {
            waiting.add(task);
        } else {
            start(task, later);
        }
    }

    /** Completes when the task that runs now is complete, and no other one waits. */
    CompletableFuture<Void> idle() {
        assert busy;
        if (idle == null) {
            idle = new CompletableFuture<>();
        }
        return idle;
    }

    private void start(Supplier<CompletableFuture<?>> task, Consumer<Runnable> later) {
        busy = true;
        CompletableFuture<?> done;
        try {
            done = task.get();
        } catch (Throwable t) { // the caller answers the request, and those behind it continue
            later.accept(() -> startNext(later));
            throw t;
        }
        if (done.isDone() && waiting.isEmpty() && idle == null) {
            busy = false;
        } else {
            done.whenComplete((result, failure) -> later.accept(() -> startNext(later)));
        }
    }

    private void startNext(Consumer<Runnable> later) {
        Supplier<CompletableFuture<?>> next = waiting.poll();
        if (next != null) {
            start(next, later);
            return;
        }
        busy = false;
        CompletableFuture<Void> awaited = idle;
        idle = null; // first, because whoever waits may begin the next task
        if (awaited != null) {
            awaited.complete(null);
        }
    }
}
