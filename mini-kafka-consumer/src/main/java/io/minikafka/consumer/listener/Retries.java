package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.function.Predicate;

/** Which failures are retried, and when: an exponential backoff. Immutable. */
final class Retries {
    static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    private final int maxRetries;
    private final Duration firstBackoff;
    private final Predicate<? super Exception> isRetriable;

    Retries(int maxRetries, Duration firstBackoff, Predicate<? super Exception> isRetriable) {
        this.maxRetries = maxRetries;
        this.firstBackoff = firstBackoff;
        this.isRetriable = isRetriable;
    }

    /** Counts the failure. Returns whether a retry follows, and then sets its backoff. */
    boolean follow(Task<?, ?> task, Exception failure) {
        if (++task.failures > maxRetries || !isRetriable.test(failure)) {
            return false;
        }
        task.backoffNanos =
                task.failures == 1 ? firstBackoff.toNanos() : Math.min(2 * task.backoffNanos, MAX_BACKOFF.toNanos());
        return true;
    }
}
