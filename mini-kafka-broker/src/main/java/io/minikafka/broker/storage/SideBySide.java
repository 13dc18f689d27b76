package io.minikafka.broker.storage;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Works on many logs at once, for a start or a stop of the broker. */
public final class SideBySide {
    /** The threads for work that mostly waits for fsyncs, which then share writes and flushes of the disk. */
    public static final int FOR_FSYNCS = 16;

    private SideBySide() {}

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
