package io.minikafka.benchmarks;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Keeps a benchmark that fails or hangs from disturbing the next one. */
final class Watchdog {
    private Watchdog() {}

    /** Waits for the work, but no longer than the limit. Then kills the processes that it has left. */
    static <T> T call(Duration limit, Callable<T> work)
            throws ExecutionException, InterruptedException, TimeoutException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "benchmark");
        thread.setDaemon(true);
        thread.start();
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new TimeoutException("it has not ended after " + limit.toSeconds() + " s");
        } finally {
            task.cancel(true);
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        }
    }
}
