package io.minikafka.broker.start;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.overload.ThreadCounts;
import io.minikafka.broker.storage.DiskThreads;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the broker's own threads, and has the teardown end them. Used by the thread that starts the broker. */
final class BrokerThreads {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerThreads.class);

    /** How often the watchdog looks, and how often each watched thread proves that it runs. */
    static final Duration WATCHDOG_INTERVAL = Duration.ofSeconds(5);

    /** Tasks that may wait for one thread; further ones are refused, and clients told to try again. */
    private static final int MAX_PENDING_TASKS = 100_000;

    private final BrokerClock clock;
    private final PeriodicTasks periodic;
    private final Teardown teardown;
    // A broker that a daemon thread starts, as in the test kit, does not keep the process alive.
    private final boolean daemon = Thread.currentThread().isDaemon();

    BrokerThreads(BrokerClock clock, PeriodicTasks periodic, Teardown teardown) {
        this.clock = clock;
        this.periodic = periodic;
        this.teardown = teardown;
    }

    /** What runs from time to time on these threads. */
    PeriodicTasks periodic() {
        return periodic;
    }

    /** Starts a thread. On close it finishes what is queued, and ends. */
    EventExecutor start(String name) {
        EventExecutor executor = clock.newThread(new DefaultThreadFactory(name, daemon), MAX_PENDING_TASKS);
        teardown.onClose(name, () -> {
            if (!executor.shutdownGracefully(0, 10, TimeUnit.SECONDS).await(15, TimeUnit.SECONDS)) {
                LOG.warn("{} needs more than 15 s for one task; the broker ends without it", name);
            }
        });
        return executor;
    }

    /** The threads of one kind to which so many event loops offload work. Each starts with its first task. */
    List<EventExecutor> startForLoops(String name, int eventLoops) {
        return Stream.generate(() -> start(name))
                .limit(ThreadCounts.offloadThreads(eventLoops))
                .toList();
    }

    /** Lets the watchdog see whether a thread runs its tasks. Any thread may call it. */
    EventExecutor watch(String name, EventExecutor thread) {
        periodic.schedule(name, () -> {}, thread, WATCHDOG_INTERVAL, WATCHDOG_INTERVAL);
        return thread;
    }

    /** Threads that wait for the disk. They start with their first tasks. */
    DiskThreads diskThreads(String name) {
        ExecutorService threads =
                Executors.newFixedThreadPool(DiskThreads.COUNT, new DefaultThreadFactory(name, daemon));
        teardown.onClose(name, () -> {
            threads.shutdown();
            threads.awaitTermination(10, TimeUnit.SECONDS);
        });
        return new DiskThreads(threads);
    }

    /** Threads that start with their first task, and end after a minute without one. */
    FlushThreads flushThreads(String name, int count) {
        ScheduledThreadPoolExecutor threads =
                new ScheduledThreadPoolExecutor(count, new DefaultThreadFactory(name, daemon));
        threads.setKeepAliveTime(1, TimeUnit.MINUTES);
        threads.allowCoreThreadTimeOut(true);
        threads.setRemoveOnCancelPolicy(true);
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        teardown.onClose(name, () -> {
            threads.shutdown();
            threads.awaitTermination(10, TimeUnit.SECONDS);
        });
        return FlushThreads.of(threads);
    }
}
