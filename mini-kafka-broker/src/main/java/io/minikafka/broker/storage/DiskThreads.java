package io.minikafka.broker.storage;

import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairSemaphore;
import io.minikafka.common.TopicPartition;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Threads that wait for the disk in place of those that serve several clients. Topics get equal shares of their time, and so do the
 * partitions of a topic. One topic occupies at most half of the threads.
 *
 * <p>Threads: any.
 */
public final class DiskThreads {
    /** How many threads read, and how many append. */
    public static final int COUNT = 4;

    /** Beyond this, the caller does the work itself, and so slows down. */
    private static final int MAX_PENDING_TASKS = 100_000;

    private final Executor threads;
    private final FairSemaphore permits = new FairSemaphore(COUNT);
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();

    /** @param threads has {@link #COUNT} of them */
    public DiskThreads(Executor threads) {
        this.threads = threads;
    }

    /** Runs the tasks of a partition. While the broker stops, they may run on the calling thread. */
    public Executor of(TopicPartition partition) {
        return task -> {
            if (pending.get() >= MAX_PENDING_TASKS) {
                task.run();
                return;
            }
            pending.incrementAndGet();
            permits.acquire(ClientKey.of(partition.topic()), partition.toString(), permit -> start(task, permit));
        };
    }

    /** How many tasks run now. */
    public int running() {
        return running.get();
    }

    private void start(Runnable task, FairSemaphore.Permit permit) {
        if (!Busy.offer(threads, () -> run(task, permit))) {
            run(task, permit);
        }
    }

    private void run(Runnable task, FairSemaphore.Permit permit) {
        long startNanos = System.nanoTime();
        running.incrementAndGet();
        try {
            task.run();
        } finally {
            running.decrementAndGet();
            pending.decrementAndGet();
            permit.release(System.nanoTime() - startNanos);
        }
    }
}
