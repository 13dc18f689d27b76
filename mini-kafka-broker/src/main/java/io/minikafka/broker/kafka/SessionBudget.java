package io.minikafka.broker.kafka;

import io.minikafka.broker.overload.HeapBudgets;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the number of partitions in all fetch sessions together.
 *
 * <p>Threads: any.
 */
final class SessionBudget {
    private static final int BYTES_PER_PARTITION = 300;

    private final int maxPartitions;
    private final AtomicInteger partitions = new AtomicInteger();

    SessionBudget() {
        this((int) Math.min(Integer.MAX_VALUE, HeapBudgets.FETCH_SESSIONS.bytes() / BYTES_PER_PARTITION));
    }

    /** @param maxPartitions 0 for no sessions: each fetch names all its partitions then */
    SessionBudget(int maxPartitions) {
        this.maxPartitions = maxPartitions;
    }

    /**
     * Counts a session that grows or shrinks from {@code before} to {@code now} partitions. Returns false if there are
     * too many now.
     */
    boolean resized(int before, int now) {
        return partitions.addAndGet(now - before) <= maxPartitions || now <= before;
    }
}
