package io.minikafka.broker.overload;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A thread that many clients need. Their tasks take turns, see {@link FairQueue}.
 *
 * <p>Threads: any; the monitor of {@code waiting} guards everything.
 */
public final class FairExecutor<K> {
    private final Executor thread;
    private final LongSupplier nanoTime;
    private final FairQueue<K, Task> waiting;
    private final Deque<Runnable> first = new ArrayDeque<>();

    private record Task(Runnable work, LongConsumer took) {}

    /**
     * @param nanoTime what the calling thread has used so far, or a clock
     * @param turnsByAge see {@link FairQueue#FairQueue}; 1 if the tasks of one client have to keep their order
     */
    public FairExecutor(Executor thread, LongSupplier nanoTime, int turnsByAge) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.waiting = new FairQueue<>(turnsByAge);
    }

    /** Runs the tasks of one client. Throws a {@link RejectedExecutionException} if too many wait. */
    public Executor of(K client) {
        return task -> execute(client, 0, task, nanos -> {});
    }

    /**
     * The same for one task.
     *
     * @param neededNanos what it takes, as far as that is known
     * @param took is told how long it took
     */
    public void execute(K client, long neededNanos, Runnable task, LongConsumer took) {
        synchronized (waiting) {
            FairQueue.Place<K, Task> place = waiting.add(new Task(task, took), client, neededNanos);
            executeNext(() -> waiting.remove(place));
        }
    }

    /** Runs a task before those of all clients. */
    public void executeFirst(Runnable task) {
        synchronized (waiting) {
            first.add(task);
            executeNext(first::removeLast);
        }
    }

    /** Whether tasks wait. */
    public boolean hasTasks() {
        synchronized (waiting) {
            return waiting.size() > 0;
        }
    }

    private void executeNext(Runnable forget) {
        try {
            thread.execute(this::next);
        } catch (RejectedExecutionException e) {
            forget.run();
            throw e;
        }
    }

    private void next() {
        takeNext().run();
    }

    private Runnable takeNext() {
        synchronized (waiting) {
            if (!first.isEmpty()) {
                return first.remove();
            }
            FairQueue.Place<K, Task> next = waiting.next();
            return () -> run(next);
        }
    }

    private void run(FairQueue.Place<K, Task> next) {
        long startNanos = nanoTime.getAsLong();
        try {
            next.client().work.run();
        } finally {
            long nanos = nanoTime.getAsLong() - startNanos;
            next.client().took.accept(nanos);
            synchronized (waiting) {
                waiting.used(next, nanos);
            }
        }
    }
}
