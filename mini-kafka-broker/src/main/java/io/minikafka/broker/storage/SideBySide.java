package io.minikafka.broker.storage;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Works on many logs at once, so that nobody waits for their fsyncs in a row. An instance does that for the tasks of a thread: those
 * that are queued together run side by side, while the thread waits and still owns what they change.
 *
 * <p>Threads: any.
 */
public final class SideBySide {
    /** The threads for work that mostly waits for fsyncs, which then share writes and flushes of the disk. */
    public static final int FOR_FSYNCS = 16;

    /** The logs of one step of long work. Other tasks of the thread run between two steps. */
    public static final int STEP = 128;

    /** So few logs are not worth the start of threads. */
    private static final int FEW = 4;

    private record Task(Object log, Runnable work) {}

    private final String threadName;
    private final Executor owner;
    private final Queue<Task> queued = new ConcurrentLinkedQueue<>(); // the owner's queue has a task for each

    public SideBySide(String threadName, Executor owner) {
        this.threadName = threadName;
        this.owner = owner;
    }

    /** Runs the tasks of one log in their order. They must not throw. Rejects what the owner rejects. */
    public Executor of(Object log) {
        return work -> {
            Task task = new Task(log, work);
            queued.add(task);
            try {
                owner.execute(this::runQueued);
            } catch (RejectedExecutionException e) {
                if (queued.remove(task)) {
                    throw e;
                }
            }
        };
    }

    private void runQueued() {
        Map<Object, List<Runnable>> byLog = new LinkedHashMap<>();
        for (Task task; byLog.size() < STEP && (task = queued.poll()) != null; ) {
            byLog.computeIfAbsent(task.log, _ -> new ArrayList<>()).add(task.work);
        }
        run(threadName, byLog.values(), tasks -> tasks.forEach(Runnable::run));
    }

    /** As {@link #forFsyncs}, for work without a result. */
    public static <T> void run(String threadName, Collection<T> items, Consumer<T> work) {
        forFsyncs(threadName, items, item -> {
            work.accept(item);
            return true;
        });
    }

    /** As {@link #map}, but the calling thread does the work if there are only a few items. */
    public static <T, R> List<R> forFsyncs(String threadName, Collection<T> items, Function<T, R> work) {
        return items.size() <= FEW ? items.stream().map(work).toList() : map(threadName, FOR_FSYNCS, items, work);
    }

    /** Uses threads of its own, whose work has ended when this returns or throws. Throws the first failure. */
    public static <T, R> List<R> map(String threadName, int threads, Collection<T> items, Function<T, R> work) {
        List<Callable<R>> tasks = new ArrayList<>();
        items.forEach(item -> tasks.add(() -> work.apply(item)));
        try (ExecutorService pool = Executors.newFixedThreadPool(threads, task -> new Thread(task, threadName))) {
            List<R> results = new ArrayList<>();
            for (Future<R> future : pool.invokeAll(tasks)) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BrokerException refused
                    ? refused
                    : new IllegalStateException(threadName + " has failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, threadName + " was interrupted", e);
        }
    }
}
