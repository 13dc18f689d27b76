package io.minikafka.broker.log.sync;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/** Futures that wait until a watermark reaches their offset. Threads: the holder of the owner's lock, which completes them after releasing it. */
public final class OffsetWaits {
    private record Wait(long offset, CompletableFuture<Void> reached) {}

    private final PriorityQueue<Wait> waits = new PriorityQueue<>(1, Comparator.comparingLong(Wait::offset));

    public void add(long offset, CompletableFuture<Void> reached) {
        waits.add(new Wait(offset, reached));
    }

    public boolean isEmpty() {
        return waits.isEmpty();
    }

    /** Removes those whose offset the watermark has reached. */
    public List<CompletableFuture<Void>> takeUpTo(long watermark) {
        List<CompletableFuture<Void>> taken = new ArrayList<>();
        while (!waits.isEmpty() && waits.peek().offset() <= watermark) {
            taken.add(waits.poll().reached());
        }
        return taken;
    }

    public List<CompletableFuture<Void>> takeAll() {
        return takeUpTo(Long.MAX_VALUE);
    }

    /** Forgets those who have given up. */
    public void removeDone() {
        waits.removeIf(wait -> wait.reached().isDone());
    }
}
