package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the work on some tasks, before a revocation or a shutdown. For a short time it still runs the records that later ones have
 * overtaken, because a next owner that ignores finished ranges would repeat the later ones. Then it only waits for running handlers.
 *
 * <p>Threads: any thread may begin it. The polling thread calls the other methods.
 */
final class Drain {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration MAX_CATCH_UP = Duration.ofSeconds(5);

    private final Buffer<?, ?> buffer;
    private final Predicate<Task<?, ?>> chosen;
    private final Duration timeout;
    private final Duration catchUp;
    private final long startNanos;
    private boolean isCatchUpOver;

    private Drain(
            Buffer<?, ?> buffer, Predicate<Task<?, ?>> chosen, Duration timeout, Duration catchUp, long startNanos) {
        this.startNanos = startNanos;
        this.catchUp = catchUp;
        this.buffer = buffer;
        this.chosen = chosen;
        this.timeout = timeout;
    }

    static Drain begin(Buffer<?, ?> buffer, Predicate<Task<?, ?>> chosen, Duration timeout) {
        buffer.cancelTail(chosen);
        return new Drain(buffer, chosen, timeout, MAX_CATCH_UP, System.nanoTime());
    }

    /** Still runs all tasks during the first half of the timeout, so that a closing listener finishes the jobs that it has taken. */
    static Drain ofJobs(Buffer<?, ?> buffer, Duration timeout) {
        return new Drain(buffer, task -> true, timeout, timeout, System.nanoTime());
    }

    /** A drain of more tasks, with the same deadlines. */
    Drain extendedTo(Predicate<Task<?, ?>> all) {
        buffer.cancelTail(all);
        return new Drain(buffer, all, timeout, catchUp, startNanos);
    }

    boolean isCatchUpOver() {
        return isCatchUpOver;
    }

    /** Returns whether the handlers have ended, or their time has. */
    boolean isOver() {
        long elapsedNanos = System.nanoTime() - startNanos;
        if (!isCatchUpOver
                && (buffer.isPaused() || elapsedNanos >= Math.min(catchUp.toNanos(), timeout.toNanos() / 2))) {
            isCatchUpOver = true;
            buffer.cancel(chosen);
        }
        if (buffer.awaitIdle(chosen, Duration.ZERO)) {
            return true;
        }
        if (elapsedNanos < timeout.toNanos()) {
            return false;
        }
        LOG.warn("handlers still run after a wait of {} ms; their records will be delivered again", timeout.toMillis());
        return true;
    }
}
