package io.minikafka.broker.cluster.replica;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/** Who waits for the high watermark. Threads: the holder of the role's lock. */
final class CommitWaits {
    private final PriorityQueue<Wait> waits = new PriorityQueue<>(Comparator.comparingLong(Wait::offset));

    private record Wait(long offset, CompletableFuture<Void> committed) {}

    void add(long offset, CompletableFuture<Void> committed) {
        waits.add(new Wait(offset, committed));
    }

    /** Removes those for whom all records are committed. */
    List<CompletableFuture<Void>> takeUpTo(long highWatermark) {
        List<CompletableFuture<Void>> taken = new ArrayList<>();
        while (!waits.isEmpty() && waits.peek().offset() <= highWatermark) {
            taken.add(waits.poll().committed());
        }
        return taken;
    }

    /** Forgets those who have given up. */
    void removeDone() {
        waits.removeIf(wait -> wait.committed().isDone());
    }
}
