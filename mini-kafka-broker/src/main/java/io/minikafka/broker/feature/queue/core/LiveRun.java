package io.minikafka.broker.feature.queue.core;

/**
 * Unfinished records of equal state within one page, at the leader. A record with a key is a run of its own. An object takes 64
 * bytes, and one more field would make that 72.
 */
final class LiveRun {
    enum State {
        /** Loaded by an ordered group, which has yet to read the keys again. */
        UNREAD,
        READY,
        /** Ready, but only for a worker that holds nothing else: all allowed deliveries have failed, perhaps due to other records. */
        SUSPECT,
        DELAYED,
        BACKING_OFF,
        BEHIND_KEY,
        HELD,
        /** The failure is not settled yet. */
        FAILING,
        /** Stored as finished, but not settled yet. */
        FINISHING,
        DEAD,
        COPYING,
        COPY_FAILED,
        /** In no collection. */
        NONE
    }

    long first;
    short records;
    short failures;
    State state = State.NONE;

    /** While it is held, the end of its lock on the steady clock; else the end of its wait on the wall clock, or 0. */
    long untilMs;

    long key = ReadRecord.NO_KEY;
    Claim claim; // null unless it is held
    String reason; // null unless it is dead

    int heapIndex; // of RunHeap
    LiveRun nextOfKey; // of KeyOrder
    int recordsOfKey; // of KeyOrder

    LiveRun(long first, long last, int failures, long untilMs) {
        this.first = first;
        this.records = (short) (last - first + 1);
        this.failures = (short) failures;
        this.untilMs = untilMs;
    }

    long last() {
        return first + records - 1;
    }

    boolean isDead() {
        return reason != null;
    }

    boolean isHeldBy(long holder) {
        return state == State.HELD && claim.holder() == holder;
    }

    /** A held record is stored as one that need not wait. */
    long storedDueMs() {
        return state == State.HELD ? 0 : untilMs;
    }
}
