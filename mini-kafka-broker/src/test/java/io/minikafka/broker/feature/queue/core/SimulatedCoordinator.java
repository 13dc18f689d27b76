package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.StoredQueue.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The real {@link StoredQueue} over a log whose batches settle late. Each batch has the model that it should equal. */
final class SimulatedCoordinator {
    private final List<Appended> log = new ArrayList<>();
    private final List<Runnable> responses = new ArrayList<>();
    private StoredQueue stored = new StoredQueue();
    private StoredQueue replayed = new StoredQueue();
    private int settled = 1;

    private record Appended(Change change, QueueModel model) {}

    /** What a leader gets from a load. */
    record Loaded(Head head, List<Page> pages, QueueModel model) {}

    SimulatedCoordinator(QueueModel empty) {
        log.add(new Appended(new Change(stored.head(), List.of()), empty));
    }

    Loaded load(int leaderEpoch, String owner) {
        QueueModel model = log.get(log.size() - 1).model();
        append(stored.load(leaderEpoch, owner), model);
        return new Loaded(stored.head(), stored.pagesFrom(owner, 0), model);
    }

    /** Returns false if the disk refuses it. */
    boolean write(QueueWrite write, QueueModel model, boolean diskIsFull) {
        Optional<Change> change = stored.write(write);
        if (change.isPresent() && diskIsFull) {
            return false;
        }
        change.ifPresent(accepted -> append(accepted, model));
        return true;
    }

    void whenSettled(Runnable response) {
        responses.add(response);
    }

    /** Returns the responses that may go out now. */
    List<Runnable> settle() {
        if (settled < log.size()) {
            settled = log.size();
            replayed = replay();
        }
        List<Runnable> ready = List.copyOf(responses);
        responses.clear();
        return ready;
    }

    /** Starts again without its last batches. Returns whether a settled one is among them. */
    boolean crash(int lostBatches, boolean mayLoseSettled) {
        int kept = Math.max(mayLoseSettled ? 1 : settled, log.size() - lostBatches);
        boolean lostSettled = kept < settled;
        log.subList(kept, log.size()).clear();
        responses.clear();
        settled = kept;
        stored = replay();
        replayed = replay();
        return lostSettled;
    }

    /** What its successor would read. */
    StoredQueue settledState() {
        return replayed;
    }

    QueueModel settledModel() {
        return log.get(settled - 1).model();
    }

    private void append(Change change, QueueModel model) {
        log.add(new Appended(change, model));
        stored.apply(change);
    }

    /** From the compacted log: the last record of each key. */
    private StoredQueue replay() {
        Map<Integer, Page> bySlot = new HashMap<>();
        log.forEach(batch -> batch.change().pages().forEach(page -> bySlot.put(page.slot(), page)));
        StoredQueue queue = new StoredQueue();
        queue.replay(log.get(log.size() - 1).change().head());
        bySlot.values().forEach(queue::replay);
        return queue;
    }
}
