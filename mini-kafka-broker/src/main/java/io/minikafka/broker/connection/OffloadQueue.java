package io.minikafka.broker.connection;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairExecutor;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Runs slow tasks of clients on other threads. They take turns by how long their tasks have taken.
 *
 * <p>Threads: any.
 */
public final class OffloadQueue {
    private static final int TURNS_BY_AGE = 4;

    /** Each may need some megabytes of the heap until it is written. */
    private static final int FEW_ANSWERS = 4;

    /** Event loops can find results faster than this thread writes them. Above so many, they write them themselves, and so slow down. */
    private static final int MAX_ANSWERS = 16;

    private final FairExecutor<ClientKey> thread;
    private final FairExecutor<ClientKey> longThread;
    private final Function<LoopShare, CostEstimate> needs;
    private final AtomicInteger waitingAnswers = new AtomicInteger();

    /** The processor time of the calling thread. A client cannot help it if the process pauses. The first task loads this class. */
    private static final class Processor {
        private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

        static long usedNanos() {
            return THREADS.getCurrentThreadCpuTime();
        }
    }

    /**
     * @param longThread for clients whose tasks take very long
     * @param needs knows what a client needs here
     */
    public OffloadQueue(Executor thread, Executor longThread, Function<LoopShare, CostEstimate> needs) {
        this.thread = new FairExecutor<>(thread, () -> Processor.usedNanos(), TURNS_BY_AGE);
        this.longThread = new FairExecutor<>(longThread, () -> Processor.usedNanos(), TURNS_BY_AGE);
        this.needs = needs;
    }

    /** Runs the tasks of one client. Throws a {@link RejectedExecutionException} if too many wait. */
    public Executor of(LoopShare client) {
        CostEstimate need = needs.apply(client);
        return task -> {
            need.begin();
            run(client, need.nanos(), task);
        };
    }

    /** The same, but if too many wait, runs the task on the calling thread. */
    public Executor orHere(LoopShare client) {
        return orHere(of(client));
    }

    private static Executor orHere(Executor tasks) {
        return task -> {
            try {
                tasks.execute(task);
            } catch (RejectedExecutionException e) {
                task.run();
            }
        };
    }

    /**
     * The same for writing an answer. That comes before the tasks of others that take as long, because memory is free after it, and
     * before all others while several answers wait. It runs on the thread of the client's latest other task: if another one wrote the
     * answers, this one could make them faster than they are written.
     */
    public Executor writing(LoopShare client) {
        return orHere(task -> {
            if (waitingAnswers.get() >= MAX_ANSWERS) {
                task.run();
                return;
            }
            boolean isFirst = waitingAnswers.get() > FEW_ANSWERS;
            run(client, isFirst ? 0 : needs.apply(client).nanos() / 2, () -> {
                waitingAnswers.decrementAndGet();
                task.run();
            });
            waitingAnswers.incrementAndGet(); // last: nobody runs a task that was refused
        });
    }

    private void run(LoopShare client, long nanos, Runnable task) {
        CostEstimate need = needs.apply(client);
        (need.isLong() ? longThread : thread).execute(client.address(), nanos, task, need::took);
    }
}
