package io.minikafka.broker.transaction;

import io.minikafka.broker.stats.TransactionStats.Outcome;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What the coordinator knows of a transactional id. Immutable.
 *
 * @param version V1 if the markers have the epoch of their transaction, V2 if they have the next one
 * @param partitions in which the transaction has to be ended; empty without a transaction
 */
record TransactionMetadata(
        TransactionState state,
        ProducerEpochs epochs,
        TransactionVersion version,
        SortedSet<TransactionPartition> partitions,
        Times times,
        Reservation reserved) {

    private static final SortedSet<TransactionPartition> NO_PARTITIONS =
            Collections.unmodifiableSortedSet(new TreeSet<>());

    /**
     * @param timeoutMs after which a transaction of this producer is aborted
     * @param startMs when the current transaction began, or the last one
     */
    record Times(int timeoutMs, long startMs, long updatedMs) {
        Times updatedAt(long nowMs) {
            return new Times(timeoutMs, startMs, nowMs);
        }
    }

    static TransactionMetadata empty(ProducerEpochs epochs, int timeoutMs, long nowMs) {
        return new TransactionMetadata(
                TransactionState.EMPTY,
                epochs,
                TransactionVersion.V2,
                NO_PARTITIONS,
                new Times(timeoutMs, -1, nowMs),
                Reservation.NONE);
    }

    TransactionMetadata joined(Collection<TransactionPartition> joining, TransactionVersion by, long nowMs) {
        boolean begins = state != TransactionState.ONGOING;
        SortedSet<TransactionPartition> all = new TreeSet<>(partitions);
        all.addAll(joining);
        return new TransactionMetadata(
                TransactionState.ONGOING,
                epochs,
                by,
                Collections.unmodifiableSortedSet(all),
                new Times(times.timeoutMs(), begins ? nowMs : times.startMs(), nowMs),
                reserved);
    }

    /** Whether a transaction may be open of which only an earlier coordinator knew. */
    boolean mayBeOpen() {
        return reserved.mayBeUsed() && !state.isPrepared();
    }

    /** Whether such a transaction must not be committed, because records of it may have been lost with the end of a log. */
    boolean mayBeIncomplete() {
        return mayBeOpen() && epochs.outdated();
    }

    /** Takes such a transaction as open in all reserved partitions. A marker does no harm where it has no records. */
    TransactionMetadata resumed(long nowMs) {
        return mayBeOpen()
                ? joined(reserved.partitions(), version, nowMs).with(new Reservation(reserved.partitions(), false))
                : this;
    }

    TransactionMetadata with(Reservation next) {
        return new TransactionMetadata(state, epochs, version, partitions, times, next);
    }

    /**
     * Whether the next coordinator can do without a record of this change. It finds joined partitions in the reservation, and it
     * writes the markers of a complete transaction again. That needs V2: a marker of V1 would end the next transaction.
     */
    boolean followsFromReservation(TransactionMetadata before) {
        if (reserved.partitions().isEmpty()) {
            return false;
        }
        return state == TransactionState.ONGOING
                ? partitions.stream()
                        .allMatch(one -> before.partitions.contains(one)
                                || reserved.partitions().contains(one))
                : before.state.isPrepared() && version == TransactionVersion.V2;
    }

    /** The outcome is decided. */
    TransactionMetadata prepared(boolean commit, ProducerEpochs ofMarkers, TransactionVersion markers, long nowMs) {
        return new TransactionMetadata(
                commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT,
                ofMarkers,
                markers,
                partitions,
                times.updatedAt(nowMs),
                reserved);
    }

    /** How the transaction ends, if that was decided with this state. */
    Optional<Outcome> outcomeAfter(TransactionMetadata before) {
        if (before.state != TransactionState.ONGOING || !state.isPrepared()) {
            return Optional.empty();
        }
        if (state.isCommit()) {
            return Optional.of(Outcome.COMMITTED);
        }
        boolean isFenced = version == TransactionVersion.V2 && epochs.last().equals(ProducerIdAndEpoch.NONE);
        return Optional.of(isFenced ? Outcome.FENCED : Outcome.ABORTED);
    }

    /** All markers are written. */
    TransactionMetadata completed(long nowMs) {
        return completed(state.isCommit(), epochs.markersWritten(), version, nowMs);
    }

    TransactionMetadata completed(boolean committed, ProducerEpochs next, TransactionVersion markers, long nowMs) {
        return new TransactionMetadata(
                committed ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT,
                next,
                markers,
                NO_PARTITIONS,
                times.updatedAt(nowMs),
                reserved);
    }

    /**
     * After the end of the log was lost. An open transaction may have had further partitions, so it is aborted, and its
     * producer has to begin again.
     */
    TransactionMetadata withLostEnd(long nowMs) {
        return state == TransactionState.ONGOING
                ? prepared(false, epochs.abandoned(), TransactionVersion.V2, nowMs)
                        .with(Reservation.NONE)
                : new TransactionMetadata(state, epochs.withLostEnd(), version, partitions, times, reserved);
    }
}
