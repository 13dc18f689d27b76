package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the work on some tasks, before a revocation or a shutdown. For a short time it still runs the records that later ones have
 * overtaken: a commit cannot pass them, so the next owner would repeat the later ones. Then it only waits for running handlers.
 */
final class Drain {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration MAX_CATCH_UP = Duration.ofSeconds(5);

    private final Buffer<?, ?> buffer;
    private final Predicate<Task<?, ?>> chosen;
    private final Duration timeout;
    private final long startNanos = System.nanoTime();

    private Drain(Buffer<?, ?> buffer, Predicate<Task<?, ?>> chosen, Duration timeout) {
        this.buffer = buffer;
        this.chosen = chosen;
        this.timeout = timeout;
    }

    static Drain begin(Buffer<?, ?> buffer, Predicate<Task<?, ?>> chosen, Duration timeout) {
        buffer.cancelTail(chosen);
        return new Drain(buffer, chosen, timeout);
    }

    /** Returns whether the handlers have ended, or their time has. */
    boolean await(Duration wait) {
        long elapsedNanos = System.nanoTime() - startNanos;
        if (elapsedNanos >= Math.min(MAX_CATCH_UP.toNanos(), timeout.toNanos() / 2)) {
            buffer.cancel(chosen);
        }
        if (buffer.awaitIdle(chosen, wait)) {
            return true;
        }
        if (elapsedNanos < timeout.toNanos()) {
            return false;
        }
        LOG.warn("handlers still run after a wait of {} ms; their records will be delivered again", timeout.toMillis());
        return true;
    }
}
