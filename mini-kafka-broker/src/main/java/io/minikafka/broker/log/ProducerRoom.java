package io.minikafka.broker.log;

import io.minikafka.broker.overload.HeapBudgets;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the idempotent producers that all logs together remember. Clients choose their producer ids, so one client could fill the
 * heap with them. Threads: any.
 */
final class ProducerRoom {
    /** What a producer with its last batches takes in the heap. */
    private static final int BYTES_PER_PRODUCER = 500;

    private final int limit;
    private final AtomicInteger count = new AtomicInteger();

    ProducerRoom(int limit) {
        this.limit = limit;
    }

    static ProducerRoom ofHeap() {
        long limit = HeapBudgets.PRODUCERS.bytes() / BYTES_PER_PRODUCER;
        return new ProducerRoom((int) Math.min(Integer.MAX_VALUE, limit));
    }

    /** A log remembers so many more, or less. */
    void changed(int difference) {
        count.addAndGet(difference);
    }

    boolean isFull() {
        return count.get() >= limit;
    }
}
