package io.minikafka.broker.log.sync;

import io.minikafka.broker.health.PeriodicTasks;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Threads that wait for the fsyncs of the flush policy, so that neither an event loop nor the checkpoint does. Each log
 * has at most one task and one timer here.
 *
 * <p>Threads: any.
 */
public interface FlushThreads {
    /** For logs with {@code FlushConfig.OS}, which use no thread. */
    FlushThreads NONE = new FlushThreads() {
        @Override
        public void execute(Runnable task) {
            throw new IllegalStateException("only logs with flush policy os can do without flush threads");
        }

        @Override
        public Future<?> schedule(Runnable task, long delayMs) {
            throw new IllegalStateException("only logs with flush policy os can do without flush threads");
        }
    };

    /** Runs {@code task} on the next free thread. Throws {@link RejectedExecutionException} if the broker stops. */
    void execute(Runnable task);

    /** Runs {@code task} after {@code delayMs}, unless it is cancelled. Throws as {@link #execute} does. */
    Future<?> schedule(Runnable task, long delayMs);

    static FlushThreads of(ScheduledExecutorService threads) {
        return new FlushThreads() {
            @Override
            public void execute(Runnable task) {
                threads.execute(task);
            }

            @Override
            public Future<?> schedule(Runnable task, long delayMs) {
                return PeriodicTasks.once("sync of a log", task, threads, TimeUnit.MILLISECONDS.toNanos(delayMs));
            }
        };
    }
}
