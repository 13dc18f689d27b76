package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes tasks from the buffer and runs them on an executor.
 *
 * <p>Threads: its own daemon threads, which end with the buffer. An executor that blocks, or runs a task on its caller, therefore
 * never delays a poll.
 */
final class Dispatcher<K extends @Nullable Object, V extends @Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration REJECTION_BACKOFF = Duration.ofMillis(10);
    private static final int REJECTIONS_PER_WARNING = 1000;
    /** A virtual thread that never waits would keep the application's other virtual threads from running. */
    private static final long TIME_SLICE_NANOS = 20_000_000;

    private final Buffer<K, V> buffer;
    private final Attempts<K, V> attempts;
    private final Shutdown shutdown;
    private final Runnable onEnded;

    Dispatcher(Buffer<K, V> buffer, Attempts<K, V> attempts, Shutdown shutdown, Runnable onEnded) {
        this.buffer = buffer;
        this.attempts = attempts;
        this.shutdown = shutdown;
        this.onEnded = onEnded;
    }

    /**
     * Starts each thread only when it is needed. All are created now, so that they inherit the class loader and the thread-local
     * values of the caller, and not those of a handler.
     */
    void start(String name, int threads, ThreadFactory factory, Executor executor) {
        List<Runnable> starters = new ArrayList<>(threads);
        for (int i = 1; i <= threads; i++) {
            Thread thread = factory.newThread(() -> dispatch(executor));
            thread.setName(name + "-" + i);
            thread.setDaemon(true);
            starters.add(() -> start(thread));
        }
        buffer.startOnDemand(starters);
    }

    private void start(Thread thread) {
        try {
            thread.start();
        } catch (OutOfMemoryError e) {
            shutdown.fail("the start of a thread", e);
        }
    }

    private void dispatch(Executor executor) {
        long pausedNanos = System.nanoTime();
        try {
            for (Optional<Turn<K, V>> turn = buffer.take(); turn.isPresent(); turn = buffer.take()) {
                Thread.interrupted(); // the previous handler may have left it set
                submit(turn.get(), executor);
                if (System.nanoTime() - pausedNanos > TIME_SLICE_NANOS) {
                    LockSupport.parkNanos(1);
                    pausedNanos = System.nanoTime();
                }
            }
        } catch (Throwable thrown) {
            shutdown.fail("the executor", thrown);
        }
    }

    private void submit(Turn<K, V> turn, Executor executor) {
        long rejections = 0;
        do {
            try {
                executor.execute(() -> run(turn));
                return;
            } catch (RejectedExecutionException e) {
                if (executor instanceof ExecutorService && ((ExecutorService) executor).isShutdown()) {
                    throw e;
                }
                if (++rejections % REJECTIONS_PER_WARNING == 0) {
                    LOG.warn("the executor has rejected {} {} times: {}", turn, rejections, e.toString());
                }
            }
        } while (!buffer.awaitCancelled(turn, REJECTION_BACKOFF));
        buffer.end(turn, List.of(), Task.Outcome.UNFINISHED);
    }

    private void run(Turn<K, V> turn) {
        List<Task<K, V>> begun = buffer.begin(turn);
        Task.Outcome outcome = Task.Outcome.UNFINISHED;
        try {
            if (!begun.isEmpty()) {
                outcome = attempts.run(begun);
            }
        } catch (Throwable thrown) {
            shutdown.fail("the handler of " + turn, thrown); // before the next record of the key may begin
            begun.forEach(task -> task.reason = thrown.toString());
        } finally {
            buffer.end(turn, begun, outcome);
            onEnded.run();
        }
    }
}
