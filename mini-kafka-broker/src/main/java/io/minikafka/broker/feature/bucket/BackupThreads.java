package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * The threads of the backup. They are daemons and are never interrupted: an interrupt would close the files of a log, and a hanging store
 * must not keep the process alive.
 */
final class BackupThreads {
    final ScheduledThreadPoolExecutor driver = threads("mini-kafka-bucket", 1);
    final ScheduledThreadPoolExecutor step = threads("mini-kafka-bucket-step", 1);
    final ScheduledThreadPoolExecutor sweep = threads("mini-kafka-bucket-sweep", 1);
    final ScheduledThreadPoolExecutor verify = threads("mini-kafka-bucket-verify", 1);
    final ScheduledThreadPoolExecutor disk = threads("mini-kafka-bucket-disk", 1);
    final ScheduledThreadPoolExecutor requests = threads("mini-kafka-bucket-request", BackupLimits.PARALLEL_REQUESTS);
    final ScheduledThreadPoolExecutor downloads = threads("mini-kafka-bucket-download", BackupLimits.PARALLEL_REQUESTS);

    /** Does not wait for running tasks. */
    void shutdown() {
        List.of(driver, step, sweep, verify, disk, requests, downloads).forEach(ExecutorService::shutdown);
    }

    private static ScheduledThreadPoolExecutor threads(String name, int count) {
        ScheduledThreadPoolExecutor threads =
                new ScheduledThreadPoolExecutor(count, new DefaultThreadFactory(name, true));
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        threads.setRemoveOnCancelPolicy(true);
        return threads;
    }
}
