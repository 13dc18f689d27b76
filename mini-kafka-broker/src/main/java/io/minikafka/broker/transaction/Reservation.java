package io.minikafka.broker.transaction;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Partitions that a transaction may join without a record in {@code __transaction_state}, and so without a sync. The decision about a
 * transaction reserves its partitions for the next ones, because most producers write to the same partitions again.
 *
 * @param mayBeUsed whether an earlier coordinator stored it, and may have let a transaction join these partitions since then
 */
record Reservation(SortedSet<TransactionPartition> partitions, boolean mayBeUsed) {
    static final Reservation NONE = new Reservation(Collections.emptySortedSet(), false);

    /** Every record of the transactional id repeats them. */
    static final int MAX_PARTITIONS = 100;

    static Reservation stored(SortedSet<TransactionPartition> partitions) {
        return partitions.isEmpty() ? NONE : new Reservation(partitions, true);
    }

    /** The reservation after a transaction in the {@code used} partitions. Older ones stay while there is room. */
    Reservation after(SortedSet<TransactionPartition> used) {
        if (used.size() > MAX_PARTITIONS) {
            return NONE;
        }
        SortedSet<TransactionPartition> all = new TreeSet<>(partitions);
        all.addAll(used);
        return new Reservation(all.size() > MAX_PARTITIONS ? used : Collections.unmodifiableSortedSet(all), false);
    }
}
