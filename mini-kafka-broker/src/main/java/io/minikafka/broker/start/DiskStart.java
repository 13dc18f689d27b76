package io.minikafka.broker.start;

import io.minikafka.broker.health.HangingDisks;
import io.minikafka.broker.metrics.HangingDiskMetrics;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.storage.DiskWatch;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeDisks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Builds what notices a hanging or slow disk, and reports it.
 *
 * <p>Threads: the one that starts the broker.
 */
final class DiskStart {
    /** How often a node of a cluster looks at its disk. A single broker leaves that to its watchdog. */
    static final Duration ROUNDS = Duration.ofMillis(500);

    final DiskWatch watch;
    final HangingDisks hanging;

    DiskStart(StartContext start) {
        Duration tick = start.config.cluster().isPresent() ? ROUNDS : BrokerThreads.WATCHDOG_INTERVAL;
        watch = new DiskWatch(start.config.diskTimeout(), tick, System::nanoTime);
        hanging = new HangingDisks(start.config.brokerId(), watch, System::nanoTime);
        start.metrics.with(new HangingDiskMetrics(start.config.brokerId(), hanging));
        start.dispatcher.with(
                ApiMethod.DESCRIBE_DISKS, Handler.<DescribeDisks.Request, DescribeDisks.Result>of((access, request) -> {
                    if (request.hang.isPresent() || request.slowDisk.isPresent()) {
                        access.requireCluster(AclOperation.CLUSTER_ACTION);
                        request.hang.ifPresent(hanging::reported);
                        request.slowDisk.ifPresent(hanging::reported);
                    }
                    return CompletableFuture.completedFuture(hanging.describe());
                }));
    }
}
