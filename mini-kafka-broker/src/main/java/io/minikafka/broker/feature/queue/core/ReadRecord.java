package io.minikafka.broker.feature.queue.core;

import java.util.Optional;

/**
 * What reading ahead has found out about a deliverable record.
 *
 * @param key a hash of the key that is not 0, and that clients cannot predict; or {@link #NO_KEY}
 * @param dueMs the time of the first delivery since 1970; 0 for now
 * @param deadReason present if that time cannot be read, so that the record must not be delivered
 */
public record ReadRecord(long offset, long key, long dueMs, Optional<String> deadReason) {
    public static final long NO_KEY = 0;

    public ReadRecord(long offset, long key, long dueMs) {
        this(offset, key, dueMs, Optional.empty());
    }
}
