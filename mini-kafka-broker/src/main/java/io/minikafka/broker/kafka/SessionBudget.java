package io.minikafka.broker.kafka;

import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.overload.HeapBudgets;

/**
 * Budget: the partitions in all fetch sessions and share sessions together. Above the limit, a session may stay or shrink, but not grow.
 *
 * <p>Threads: any.
 */
public final class SessionBudget {
    static final int BYTES_PER_PARTITION = 300;

    private final Budget partitions;

    SessionBudget() {
        this(HeapBudgets.FETCH_SESSIONS.bytes() / BYTES_PER_PARTITION);
    }

    /** @param maxPartitions 0 for no sessions: each fetch names all its partitions then */
    public SessionBudget(long maxPartitions) {
        this.partitions = new Budget(maxPartitions);
    }

    /**
     * Counts a session that grows or shrinks from {@code before} to {@code now} partitions. Returns false if there are
     * too many now.
     */
    public boolean resized(int before, int now) {
        return partitions.add(now - before) <= partitions.limit() || now <= before;
    }

    public Budget partitions() {
        return partitions;
    }
}
