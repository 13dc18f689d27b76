package io.minikafka.broker.feature.queue.core;

import java.util.List;

/**
 * The settings of a share group, as one of its partitions needs them.
 *
 * @param backoffMs the wait after each failure; the last step repeats; empty for none
 * @param delays whether headers set the time of the first delivery
 * @param ordered whether a record waits for the earlier ones of its key
 * @param deadLetters whether dead records are copied; false if the group has no dead-letter topic, or if this is that topic
 */
public record QueueSettings(
        long lockMs,
        int deliveryLimit,
        List<Long> backoffMs,
        boolean delays,
        boolean ordered,
        boolean deadLetters,
        boolean renewals,
        int maxLocks,
        int maxWaiting) {
    /** Any longer backoff is cut to these 366 days. */
    public static final long MAX_WAIT_MS = 366L * 24 * 60 * 60 * 1000;

    /** Whether records must be read before they can be acquired. */
    public boolean readsAhead() {
        return delays || ordered;
    }

    long backoffMsAfter(int failures) {
        return backoffMs.isEmpty() ? 0 : backoffMs.get(Math.min(failures, backoffMs.size()) - 1);
    }
}
