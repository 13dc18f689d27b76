package io.minikafka.broker.group.offsets;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Shows whether a transaction may have ended between a question to its coordinator and the commit of its offsets, as {@link
 * io.minikafka.broker.log.producer.TransactionGuard} does for records. Some producers share a number, so a change proves nothing.
 *
 * <p>Threads: any may read; the coordinator's owner counts.
 */
public final class TransactionEnds {
    private final AtomicLongArray counts = new AtomicLongArray(1024);

    public long count(long producerId) {
        return counts.get(slot(producerId));
    }

    public void ended(long producerId) {
        counts.incrementAndGet(slot(producerId));
    }

    private int slot(long producerId) {
        return Math.floorMod(producerId, counts.length());
    }
}
