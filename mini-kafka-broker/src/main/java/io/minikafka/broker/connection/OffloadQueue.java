package io.minikafka.broker.connection;

import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairExecutor;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Offload: runs tasks of clients on other threads, as a feedback queue with two levels. A client whose {@link CostEstimate} is
 * high moves to the thread for long tasks. On each thread, a {@link FairExecutor} orders the tasks by address and estimated cost.
 * The event loops are distributed among the threads for short tasks, so the short tasks of one client never run at the same time.
 *
 * <p>Threads: any.
 */
public final class OffloadQueue {
    private static final int AGING_INTERVAL = 4;

    /** Each may need some megabytes of the heap until it is written. */
    private static final int FEW_RESPONSES = 4;

    /** Event loops can find results faster than this thread writes them. Above so many, they write them themselves, and so slow down. */
    private static final int MAX_RESPONSES = 16;

    private final List<FairExecutor<ClientKey>> threads;
    private final Map<Executor, FairExecutor<ClientKey>> threadOfLoop = new ConcurrentHashMap<>(); // set once for each
    private final AtomicInteger assignedLoops = new AtomicInteger();
    private final FairExecutor<ClientKey> longThread;
    private final Function<LoopShare, CostEstimate> costs;
    private final AtomicInteger queuedResponses = new AtomicInteger();

    /** The processor time of the calling thread. A client cannot help it if the process pauses. The first task loads this class. */
    private static final class Processor {
        private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

        static long usedNanos() {
            return THREADS.getCurrentThreadCpuTime();
        }
    }

    /**
     * @param longThread for clients whose tasks take very long
     * @param costs gives the estimated cost of a client in this queue
     */
    public OffloadQueue(
            List<? extends Executor> threads, Executor longThread, Function<LoopShare, CostEstimate> costs) {
        this.threads = threads.stream().map(OffloadQueue::fair).toList();
        this.longThread = fair(longThread);
        this.costs = costs;
    }

    private static FairExecutor<ClientKey> fair(Executor thread) {
        return new FairExecutor<>(thread, () -> Processor.usedNanos(), AGING_INTERVAL);
    }

    /** Runs the tasks of one client. Throws a {@link RejectedExecutionException} if too many wait. */
    public Executor of(LoopShare client) {
        CostEstimate cost = costs.apply(client);
        return task -> {
            cost.begin();
            run(client, cost.nanos(), task);
        };
    }

    /** As {@link #of}, but if too many are queued, runs the task on the calling thread. */
    public Executor orInline(LoopShare client) {
        return orInline(of(client));
    }

    private static Executor orInline(Executor tasks) {
        return task -> {
            if (!Busy.offer(tasks, task)) {
                task.run();
            }
        };
    }

    /**
     * As {@link #orInline}, for writing a response. That comes before the tasks of others that take as long, because memory is
     * free after it, and before all others while several responses wait. It runs on the thread of the client's latest other task: if
     * another one wrote the responses, this one could make them faster than they are written.
     */
    public Executor writing(LoopShare client) {
        return orInline(task -> {
            if (queuedResponses.get() >= MAX_RESPONSES) {
                task.run();
                return;
            }
            boolean isFirst = queuedResponses.get() > FEW_RESPONSES;
            run(client, isFirst ? 0 : costs.apply(client).nanos() / 2, () -> {
                queuedResponses.decrementAndGet();
                task.run();
            });
            queuedResponses.incrementAndGet(); // last: nobody runs a task that was refused
        });
    }

    private void run(LoopShare client, long nanos, Runnable task) {
        CostEstimate cost = costs.apply(client);
        (cost.isLong() ? longThread : threadOf(client)).execute(client.address(), nanos, task, cost::took);
    }

    private FairExecutor<ClientKey> threadOf(LoopShare client) {
        return threadOfLoop.computeIfAbsent(
                client.loop(), loop -> threads.get(assignedLoops.getAndIncrement() % threads.size()));
    }
}
