package io.minikafka.broker.overload;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Fair queue: runs the tasks of many keys on one thread, in the order of a {@link FairQueue}. Each key is charged with the time that
 * its tasks take.
 *
 * <p>Threads: any; the monitor of {@code queue} guards everything.
 */
public final class FairExecutor<K> {
    private final Executor thread;
    private final LongSupplier nanoTime;
    private final FairQueue<K, Task> queue;
    private final Deque<Runnable> first = new ArrayDeque<>();

    private record Task(Runnable work, LongConsumer took) {}

    /**
     * @param nanoTime what the calling thread has used so far, or a clock
     * @param oldestEvery see {@link FairQueue#FairQueue}; 1 if the tasks of one key have to keep their order
     */
    public FairExecutor(Executor thread, LongSupplier nanoTime, int oldestEvery) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.queue = new FairQueue<>(oldestEvery);
    }

    /** Runs the tasks of one key. Throws a {@link RejectedExecutionException} if too many wait. */
    public Executor of(K key) {
        return task -> execute(key, 0, task, nanos -> {});
    }

    /**
     * Runs one task of a key. Throws a {@link RejectedExecutionException} if too many wait.
     *
     * @param estimatedNanos 0 if it is not known
     * @param took is told how long it took
     */
    public void execute(K key, long estimatedNanos, Runnable task, LongConsumer took) {
        synchronized (queue) {
            FairQueue.Entry<Task> entry = queue.add(new Task(task, took), key, estimatedNanos);
            executeNext(() -> queue.remove(entry));
        }
    }

    /** Runs a task before those of all keys. */
    public void executeFirst(Runnable task) {
        synchronized (queue) {
            first.add(task);
            executeNext(first::removeLast);
        }
    }

    /** How many tasks of all keys wait. */
    int queued() {
        synchronized (queue) {
            return queue.size();
        }
    }

    int queued(K key) {
        synchronized (queue) {
            return queue.size(key);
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
        synchronized (queue) {
            if (!first.isEmpty()) {
                return first.remove();
            }
            FairQueue.Entry<Task> next = queue.next();
            return () -> run(next);
        }
    }

    private void run(FairQueue.Entry<Task> next) {
        long startNanos = nanoTime.getAsLong();
        try {
            next.item().work.run();
        } finally {
            long nanos = nanoTime.getAsLong() - startNanos;
            next.item().took.accept(nanos);
            synchronized (queue) {
                queue.charge(next, nanos);
            }
        }
    }
}
