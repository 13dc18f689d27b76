package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What every shard of the transaction coordinator works with.
 *
 * @param owner the only thread that touches the shards
 * @param producerIds gives ids that nobody has
 * @param lostLogEnds whether the logs of a single broker may have lost their last records, because the machine has stopped
 */
public record TransactionContext(
        TransactionConfig config,
        CoordinatorClock clock,
        EventExecutor owner,
        MarkerWriter markers,
        Supplier<CompletableFuture<Long>> producerIds,
        boolean lostLogEnds) {}
