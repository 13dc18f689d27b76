package io.minikafka.broker.feature.queue.core;

import java.util.Optional;

/**
 * What the leader knows of the unfinished records of one partition. Each is in one count.
 *
 * @param oldest the offset of the oldest unfinished record; the end of the partition if there is none
 * @param ready those that a worker can get now, and all that are not read yet
 * @param held those that are locked, and those whose acknowledgement is not settled yet
 * @param dead those that wait for their copy in the dead-letter topic
 */
public record QueueCounts(
        long oldest,
        long ready,
        long held,
        long delayed,
        long backingOff,
        long behindKey,
        long dead,
        Totals totals,
        Optional<Bound> bound) {
    /**
     * Records since the partition was loaded.
     *
     * @param died rejected, or failed for the last time
     * @param dropped dead, and finished without a dead letter
     * @param expired unfinished when retention or {@code deleteRecords} removed them
     */
    public record Totals(long accepted, long died, long dropped, long expired) {}

    /**
     * A bound that is reached.
     *
     * @param cause the state that most records within the bound have
     * @param offset a record that causes it: the one whose lock or wait ends first, or the first one of the key with most records
     * @param records how many have this cause; for {@link Cause#KEY}, how many that key has
     */
    public record Bound(Limit limit, Cause cause, long offset, long records) {}

    public enum Limit {
        /** {@code share.partition.max.record.locks}: nothing is acquired. */
        LOCKS,
        /** {@code share.partition.max.waiting.records}: no new record is read. */
        WAITING,
        /** The coordinator has yet to store too many changes: nothing is acquired. */
        UNSETTLED,
        /** {@code queue.memory.max.bytes} or {@code group.memory.max.bytes}: no new record is read. */
        MEMORY
    }

    public enum Cause {
        READY,
        HELD,
        UNSETTLED,
        DELAY,
        BACKOFF,
        KEY,
        DEAD
    }
}
