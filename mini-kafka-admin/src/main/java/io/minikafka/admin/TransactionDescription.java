package io.minikafka.admin;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The latest transaction of a transactional id. Immutable. */
public final class TransactionDescription {
    private final DescribeTransactions.Transaction told;

    TransactionDescription(DescribeTransactions.Transaction told) {
        this.told = told;
    }

    public String transactionalId() {
        return told.producer.transactionalId;
    }

    public TransactionState state() {
        return TransactionState.of(told.state);
    }

    public long producerId() {
        return told.producer.producerId;
    }

    public int producerEpoch() {
        return told.producer.producerEpoch;
    }

    /** The broker aborts a transaction that is open for longer. */
    public Duration timeout() {
        return Duration.ofMillis(told.transactionTimeoutMs);
    }

    /** When the open transaction began, by the broker's clock; empty if none is open. */
    public Optional<Instant> startTime() {
        return Values.time(told.startMs);
    }

    /** The partitions to which the open transaction has written. */
    public List<TopicPartition> partitions() {
        return told.partitions;
    }

    @Override
    public String toString() {
        return transactionalId() + " " + state() + ", producer " + producerId() + " epoch " + producerEpoch() + ", "
                + partitions();
    }
}
