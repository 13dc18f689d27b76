package io.minikafka.broker.feature.queue.core;

/**
 * How far a share group is in a partition. A record before {@code next} that is in no {@link Page} is finished.
 *
 * @param start the oldest unfinished record, or {@code next} if there is none
 * @param next the first new record
 * @param epoch the leader epoch of the record before {@code next}, or a later one in which the log still had that record; -1 if it
 *     is not known
 * @param unfinished how many records the pages have
 */
public record Position(long start, long next, int epoch, long unfinished) {
    /** No leader has applied {@code share.auto.offset.reset} yet. */
    public static final Position NOT_BEGUN = at(-1);

    /** A position without a leader epoch. Use it only if the log cannot lose a record before {@code offset}. */
    public static Position at(long offset) {
        return at(offset, -1);
    }

    /** For an offset before which the log had all records in {@code leaderEpoch}. */
    public static Position at(long offset, int leaderEpoch) {
        return new Position(offset, offset, leaderEpoch, 0);
    }

    public boolean hasBegun() {
        return next >= 0;
    }

    /**
     * The offset before which {@code log} may delete records; -1 if the group has not begun. It is below {@code start} if the log
     * has lost its tail, because other records have those offsets now.
     */
    public long finishedBefore(QueueLog log) {
        return Math.min(start, nextIn(log));
    }

    long nextIn(QueueLog log) {
        return Math.min(next, epoch < 0 ? log.endOffset() : log.endOfEpoch(epoch));
    }
}
