package io.minikafka.admin;

import io.minikafka.common.api.ListTransactions;
import java.time.Instant;
import java.util.Optional;

/** One transactional id in the list of all. Immutable. */
public final class TransactionListing {
    private final ListTransactions.Transaction told;

    TransactionListing(ListTransactions.Transaction told) {
        this.told = told;
    }

    public String transactionalId() {
        return told.transactionalId;
    }

    public TransactionState state() {
        return TransactionState.of(told.state);
    }

    public long producerId() {
        return told.producerId;
    }

    /** When the open transaction began, by the broker's clock; empty if none is open. */
    public Optional<Instant> startTime() {
        return Values.time(told.startMs);
    }

    @Override
    public String toString() {
        return transactionalId() + " " + state();
    }
}
