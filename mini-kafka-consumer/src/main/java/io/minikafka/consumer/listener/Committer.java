package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.Collection;

/**
 * Tells a group how far its listener is.
 *
 * <p>A new partition is read only after its first position is committed. Otherwise, with {@code auto.offset.reset=latest}, a crash
 * would make the next owner start behind the records that this one had not finished.
 *
 * <p>Threads: the polling thread, except for {@link #waitNanos}.
 */
interface Committer {
    /** Whether commits list the {@link FinishedRanges}. */
    boolean storesRanges();

    /** Does not wait for the broker. */
    void commitIfDue(Collection<Cursor> assigned);

    /** Waits for the broker. {@code leaving} are among the assigned partitions. */
    void commitLast(Collection<Cursor> leaving, Collection<Cursor> assigned, Duration timeout);

    /** How long it has been trying to write outputs; 0 if it is not. */
    default long waitNanos() {
        return 0;
    }
}
