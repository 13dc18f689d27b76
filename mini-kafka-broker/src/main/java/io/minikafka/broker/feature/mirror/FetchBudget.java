package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.overload.Budget;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.IntConsumer;

/** Budget: the bytes that the fetches of all mirrors may have in flight. First come, first served. Threads: that of the mirrors. */
final class FetchBudget {
    static final int TOTAL_BYTES = 32 << 20;
    /** What a fetch gets that will probably wait for records. Kafka's batches have at most about as much by default. */
    static final int MIN_BYTES = 1 << 20;

    private final Budget budget = new Budget(TOTAL_BYTES);
    private final Queue<IntConsumer> waiting = new ArrayDeque<>(); // at most one for each broker of each source

    /** Calls {@code granted}, now or later, with the bytes that it has to {@link #release}. A backlog gets a quarter of what is free. */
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
