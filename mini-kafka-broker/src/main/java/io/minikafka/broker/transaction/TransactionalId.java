package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.ShardLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A transactional id of a shard. On the coordinator's owner only. */
final class TransactionalId {
    private TransactionMetadata metadata;
    private Optional<TransactionEnd> end = Optional.empty(); // present while the state is prepared
    private int chargedPartitions; // of its reservation
    private boolean isStored = true; // false if the log has an earlier state
    private CompletableFuture<Void>
            settling; // of the last record; null unless this coordinator wrote it with a reservation

    TransactionalId(TransactionMetadata metadata) {
        this.metadata = metadata;
    }

    TransactionMetadata metadata() {
        return metadata;
    }

    /** Takes a state that was appended to the log. */
    void stored(TransactionMetadata next, ShardLog log) {
        metadata = next;
        isStored = true;
        settling = next.reserved().partitions().isEmpty() ? null : log.settled();
    }

    /** Takes a state that {@linkplain TransactionMetadata#followsFromReservation needs no record} yet. */
    void deferred(TransactionMetadata next) {
        metadata = next;
        isStored = false;
    }

    /** Returns by how many partitions the charge for its reservation changes. */
    int charge(Reservation reserved) {
        int before = chargedPartitions;
        chargedPartitions = reserved.partitions().size();
        return chargedPartitions - before;
    }

    boolean isStored() {
        return isStored;
    }

    /** Whether its last record is known to be settled, so that an answer need not wait for the records of other ids. */
    boolean isSettled() {
        return settling != null && settling.isDone() && !settling.isCompletedExceptionally();
    }

    Optional<TransactionEnd> end() {
        return end;
    }

    void setEnd(Optional<TransactionEnd> next) {
        end = next;
    }
}
