package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.QueuePartition;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * The dead records of one queue that this leader has copied, but that the coordinator still stores as dead. A purge or a change of
 * configs drops the loaded queue and keeps its dead records. This object outlives that, so that the next load in the same leader epoch
 * finishes these records instead of copying them again.
 *
 * <p>Threads: that of the queues.
 */
final class UnsettledCopies {
    final LeaderLog log;

    /** The address of the client that loaded the queue. */
    final String host;

    private final Queue<Copy> copies = new ArrayDeque<>();
    private CompletableFuture<Void> inFlight = CompletableFuture.completedFuture(null);

    /** {@code ticket} is settled when the coordinator has stored that the record is finished. */
    private record Copy(long offset, long ticket) {}

    UnsettledCopies(LeaderLog log, String host) {
        this.log = log;
        this.host = host;
    }

    boolean isEmpty() {
        return copies.isEmpty() && inFlight.isDone();
    }

    void beginStep() {
        inFlight = new CompletableFuture<>();
    }

    void endStep() {
        inFlight.complete(null);
    }

    /** Completes when no copy is in flight. A load waits for that, because it has to know all copied records. */
    CompletableFuture<Void> whenNoneInFlight() {
        return inFlight;
    }

    /** Finishes a copied record in {@code state}. */
    void finish(long offset, QueuePartition state) {
        state.copied(offset, offset);
        copies.add(new Copy(offset, state.ticket()));
    }

    /** Keeps a record that was copied for a queue which is dropped by now. */
    void keepForNextLoad(long offset) {
        copies.add(new Copy(offset, Long.MAX_VALUE));
    }

    /** Finishes the records that were copied before {@code state} was loaded. */
    void loaded(QueuePartition state) {
        List<Copy> earlier = List.copyOf(copies);
        copies.clear();
        earlier.forEach(copy -> finish(copy.offset, state));
    }

    void forgetSettled(QueuePartition state) {
        while (!copies.isEmpty() && state.isSettled(copies.peek().ticket)) {
            copies.remove();
        }
    }
}
