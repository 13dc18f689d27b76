package io.minikafka.broker.coordinator;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairExecutor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Divides the time of a coordinator's owner among the addresses of clients, and that of each address among its keys, which are groups
 * or transactional ids. So thousands of groups of one client hardly hold up other clients. Nor do a thousand members of one group hold
 * up other groups.
 *
 * <p>Threads: any.
 */
final class CoordinatorTurns {
    private final LongSupplier nanoTime;
    private final FairExecutor<ClientKey> owner;
    private final Map<ClientKey, FairExecutor<String>> keys =
            new ConcurrentHashMap<>(); // by address, of those that have tasks

    CoordinatorTurns(Executor owner, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.owner = new FairExecutor<>(owner, nanoTime, 1);
    }

    /** Runs tasks with the same address and key in their order. Throws a {@link RejectedExecutionException} if too many wait. */
    Executor of(ClientKey address, String key) {
        return task -> keys.compute(address, (same, known) -> {
            FairExecutor<String> ofAddress = known == null ? new FairExecutor<>(owner.of(address), nanoTime, 1) : known;
            ofAddress.of(key).execute(() -> {
                try {
                    task.run();
                } finally {
                    keys.computeIfPresent(address, (done, now) -> now.hasTasks() ? now : null);
                }
            });
            return ofAddress;
        });
    }

    /** Runs a task before those of all keys: a request that comes later must not overtake what it relies on. */
    void executeForAll(Runnable task) {
        owner.executeFirst(task);
    }
}
