package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.overload.Budget;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.IntConsumer;

/** Budget: the bytes that the fetches of all mirrors may have in flight. First come, first served. Threads: the mirror thread. */
final class FetchBudget {
    static final int TOTAL_BYTES = 32 << 20;
    /** The smallest grant, used for a fetch that will probably wait for records. It is about Kafka's default limit for a batch. */
    static final int MIN_BYTES = 1 << 20;

    private final Budget budget = new Budget(TOTAL_BYTES);
    private final Queue<IntConsumer> waiting = new ArrayDeque<>(); // at most one for each broker of each source

    /**
     * Calls {@code granted}, now or later, with the bytes that it has to {@link #release}. A fetch that is behind the source gets a
     * quarter of the free bytes, unless it has to wait.
     */
    void acquire(boolean isBehind, IntConsumer granted) {
        long free = TOTAL_BYTES - budget.add(0);
        if (free < MIN_BYTES || !waiting.isEmpty()) {
            waiting.add(granted);
        } else {
            grant(granted, isBehind ? Math.max(MIN_BYTES, (int) free / 4) : MIN_BYTES);
        }
    }

    void release(int bytes) {
        budget.add(-bytes);
        while (!waiting.isEmpty() && budget.add(0) + MIN_BYTES <= TOTAL_BYTES) {
            grant(waiting.remove(), MIN_BYTES);
        }
    }

    private void grant(IntConsumer granted, int bytes) {
        budget.add(bytes);
        granted.accept(bytes);
    }
}
