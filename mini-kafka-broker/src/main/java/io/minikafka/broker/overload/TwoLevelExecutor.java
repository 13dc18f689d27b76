package io.minikafka.broker.overload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Fair queue: hierarchical fair queueing, as one {@link FairExecutor} inside another. It divides one thread among clients, and the
 * share of each client among its keys. So thousands of keys of one client hardly hold up other clients, and a thousand tasks of one key
 * hardly hold up the other keys of that client.
 *
 * <p>Threads: any. The entry of a client in {@code clients} is locked while one of its tasks is added.
 */
public final class TwoLevelExecutor<K> {
    /** A client may queue so many times what one of its keys may. */
    static final int KEYS_OF_CLIENT = 10;

    private final LongSupplier nanoTime;
    private final long maxQueued;
    private final FairExecutor<ClientKey> thread;
    private final Map<ClientKey, FairExecutor<K>> clients = new ConcurrentHashMap<>(); // those that have tasks

    private TwoLevelExecutor(Executor thread, LongSupplier nanoTime, int maxQueued) {
        this.nanoTime = nanoTime;
        this.maxQueued = maxQueued;
        this.thread = new FairExecutor<>(thread, nanoTime, 1);
    }

    /**
     * Shares the time that tasks take. Only the queue of {@code thread} limits their number.
     *
     * @param thread must not run a task on the calling thread
     */
    public static <K> TwoLevelExecutor<K> byTime(Executor thread, LongSupplier nanoTime) {
        return new TwoLevelExecutor<>(thread, nanoTime, Integer.MAX_VALUE);
    }

    /**
     * Shares the number of tasks, however long they take.
     *
     * @param thread must not run a task on the calling thread
     * @param maxQueued tasks of one key; further ones are rejected
     */
    public static <K> TwoLevelExecutor<K> byCount(Executor thread, int maxQueued) {
        return new TwoLevelExecutor<>(thread, () -> 0, maxQueued);
    }

    /** Runs the tasks of one key in their order. Throws a {@link RejectedExecutionException} if too many wait, or the thread has ended. */
    public Executor of(ClientKey client, K key) {
        return task -> clients.compute(client, (same, known) -> {
            FairExecutor<K> keys = known == null ? new FairExecutor<>(thread.of(client), nanoTime, 1) : known;
            int queued = keys.queued(key);
            if (queued >= maxQueued || keys.queued() >= KEYS_OF_CLIENT * maxQueued) {
                throw new RejectedExecutionException(queued + " tasks of " + key + " wait already");
            }
            keys.of(key).execute(() -> run(client, task));
            return keys;
        });
    }

    /** Runs a task before those of all clients: a request that comes later must not overtake what it relies on. */
    public void executeFirst(Runnable task) {
        thread.executeFirst(task);
    }

    private void run(ClientKey client, Runnable task) {
        try {
            task.run();
        } finally {
            clients.computeIfPresent(client, (same, keys) -> keys.queued() > 0 ? keys : null);
        }
    }
}
