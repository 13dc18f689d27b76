package io.minikafka.broker.feature.queue.core;

/**
 * What reading ahead has found out about a deliverable record.
 *
 * @param key a hash of the key that is not 0, and that clients cannot predict; or {@link #NO_KEY}
 * @param dueMs the time of the first delivery since 1970; 0 for now
 */
public record ReadRecord(long offset, long key, long dueMs) {
    public static final long NO_KEY = 0;
}
