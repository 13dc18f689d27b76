package io.minikafka.consumer.listener;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the handler for a record, and retries with exponential backoff. Immutable. */
final class Attempts<K extends @Nullable Object, V extends @Nullable Object> {
    static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final RecordHandler<K, V> handler;
    private final int maxRetries;
    private final Duration firstBackoff;
    private final FailureHandler<K, V> onFailed;
    private final Task.Outcome failedOutcome;

    Attempts(
            RecordHandler<K, V> handler,
            int maxRetries,
            Duration firstBackoff,
            FailureHandler<K, V> onFailed,
            Task.Outcome failedOutcome) {
        this.handler = handler;
        this.maxRetries = maxRetries;
        this.firstBackoff = firstBackoff;
        this.onFailed = onFailed;
        this.failedOutcome = failedOutcome;
    }

    /** Throws what must stop the listener. Only a cancelled task stays unfinished without an exception. */
    Task.Outcome run(Task<K, V> task, Buffer<K, V> buffer) throws Exception {
        long backoffNanos = firstBackoff.toNanos();
        for (int retries = 0; ; retries++) {
            try {
                handler.handle(task.record);
                return Task.Outcome.HANDLED;
            } catch (Exception e) {
                task.reason = e.toString();
                LOG.warn("attempt {} to handle {} failed: {}", retries + 1L, task, task.reason);
                if (!buffer.owns(task)) {
                    return Task.Outcome.UNFINISHED;
                }
                throwIfInterrupted(e);
                if (retries == maxRetries) {
                    onFailed.handle(task.record, e);
                    return failedOutcome;
                }
                if (buffer.awaitCancelled(task, Duration.ofNanos(backoffNanos))) {
                    return Task.Outcome.UNFINISHED;
                }
                throwIfInterrupted(e);
                backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF.toNanos());
            }
        }
    }

    /** An interrupt says nothing about the record, which therefore must not be skipped. */
    private static void throwIfInterrupted(Exception failure) throws Exception {
        if (failure instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }
}
