package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Tells the groups that topics have changed. A group with thousands of partitions needs many milliseconds for that, so this happens in
 * steps, with requests in between. A group that gets a request before its step is told then, see {@link GroupShard#find}.
 *
 * <p>Threads: the coordinator's owner only.
 */
final class OutdatedGroups {
    /** Members, topics and partitions after which a step ends. */
    private static final int STEP_SIZE = 1000;

    private final CoordinatorRuntime<GroupShard> runtime;
    private CompletableFuture<Void> steps = CompletableFuture.completedFuture(null);

    OutdatedGroups(CoordinatorRuntime<GroupShard> runtime) {
        this.runtime = runtime;
    }

    /** Completes when all groups know. */
    CompletableFuture<Void> topicsChanged() {
        runtime.loadedShards().values().forEach(GroupShard::topicsChanged);
        if (steps.isDone()) {
            steps = step();
        }
        return steps;
    }

    private CompletableFuture<Void> step() {
        int size = 0;
        for (GroupShard shard : runtime.loadedShards().values()) {
            while (shard.hasOutdated()) {
                if (size >= STEP_SIZE) {
                    return runtime.call(this::step).thenCompose(Function.identity());
                }
                size += shard.updateNext();
            }
        }
        return CompletableFuture.completedFuture(null);
    }
}
