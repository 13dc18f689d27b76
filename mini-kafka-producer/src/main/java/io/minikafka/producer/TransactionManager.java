package io.minikafka.producer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The state of a transactional producer, and the one epoch that all partitions use. The broker gives each transaction its
 * own epoch, in which the sequences of each partition begin with 0. So a late batch can never get into a later transaction.
 * Within a transaction there is no new epoch: where one would be needed, the transaction fails.
 *
 * <p>Threads: any thread may call the methods that say so; the others belong to the event loop.
 */
final class TransactionManager implements ProducerEpochs {
    private final Runnable wakeSender;
    /** Written by the event loop; by other threads in {@link #begin} and {@link #recordsFailed}. */
    private final AtomicReference<Status> status =
            new AtomicReference<>(new Status(TransactionState.UNINITIALIZED, Optional.empty()));

    private ProducerIdAndEpoch epoch = ProducerIdAndEpoch.NONE;
    private boolean used; // whether the broker may know a transaction of this epoch

    /** {@code wakeSender} makes the event loop run soon. */
    TransactionManager(Runnable wakeSender) {
        this.wakeSender = wakeSender;
    }

    private static final class Status {
        final TransactionState state;
        final Optional<BrokerException> error; // why it is FAILED or FENCED

        Status(TransactionState state, Optional<BrokerException> error) {
            this.state = state;
            this.error = error;
        }

        Status after(BrokerException failure) {
            if (state == TransactionState.FENCED) {
                return this;
            }
            if (isFinal(failure)) {
                return new Status(TransactionState.FENCED, Optional.of(failure));
            }
            boolean isInTransaction = state == TransactionState.IN_TRANSACTION
                    || state == TransactionState.COMMITTING
                    || state == TransactionState.ABORTING;
            return isInTransaction ? new Status(TransactionState.FAILED, Optional.of(failure)) : this;
        }
    }

    /** Whether the producer cannot continue after this error. */
    static boolean isFinal(BrokerException failure) {
        return failure.code() == ErrorCode.PRODUCER_FENCED || failure.code() == ErrorCode.INVALID_PRODUCER_ID_MAPPING;
    }

    /** Any thread may ask. */
    TransactionState state() {
        return status.get().state;
    }

    /** Opens a transaction. Any thread may call it. */
    void begin() {
        move(TransactionState.READY, TransactionState.IN_TRANSACTION, "beginTransaction");
    }

    void beginCommit() {
        move(TransactionState.IN_TRANSACTION, TransactionState.COMMITTING, "commitTransaction");
    }

    /** Also after a failure. */
    void beginAbort() {
        if (state() != TransactionState.FAILED) {
            checkInTransaction("abortTransaction");
        }
        status.set(new Status(TransactionState.ABORTING, Optional.empty()));
    }

    private void move(TransactionState from, TransactionState to, String method) {
        Status now = status.get();
        if (now.state != from || !status.compareAndSet(now, new Status(to, Optional.empty()))) {
            throw refusal(method);
        }
    }

    /** Throws an exception unless a transaction is open. Any thread may call it. */
    void checkInTransaction(String method) {
        if (state() != TransactionState.IN_TRANSACTION) {
            throw refusal(method);
        }
    }

    /** Why a method is not possible now. Any thread may call it. */
    RuntimeException refusal(String method) {
        Status now = status.get();
        if (now.state == TransactionState.FENCED) {
            return new ProducerFencedException(now.error.orElseThrow());
        }
        if (now.state == TransactionState.FAILED) {
            BrokerException error = now.error.orElseThrow();
            // REQUEST_TIMED_OUT would tell the application to call the method again.
            ErrorCode code =
                    error.code() == ErrorCode.REQUEST_TIMED_OUT ? ErrorCode.TRANSACTION_ABORTABLE : error.code();
            return new BrokerException(
                    code, "the transaction has failed and must be aborted: " + error.getMessage(), error);
        }
        return new IllegalStateException(method + " is not possible: " + now.state.meaning);
    }

    /** The broker has ended the transaction, or there was none. {@code next} is the epoch of the next one. */
    void ready(ProducerIdAndEpoch next) {
        epoch = next;
        used = false;
        status.set(new Status(TransactionState.READY, Optional.empty()));
    }

    /** The epoch of this transaction. */
    ProducerIdAndEpoch epoch() {
        return epoch;
    }

    /** Whether the broker may know the transaction, so that it must be told the end. */
    boolean isUsed() {
        return used;
    }

    /** The transaction will have offsets. */
    void use() {
        used = true;
    }

    /**
     * Something has failed for good, and with it the transaction, if there is one. Any thread may call it.
     *
     * @return the exception for the application
     */
    BrokerException failed(BrokerException cause) {
        Status now = status.updateAndGet(before -> before.after(cause));
        wakeSender.run();
        return now.state != TransactionState.FENCED || cause instanceof ProducerFencedException
                ? cause
                : new ProducerFencedException(cause);
    }

    @Override
    public boolean isOver(ProducerIdAndEpoch partitionsEpoch) {
        return partitionsEpoch != epoch;
    }

    @Override
    public Optional<ProducerIdAndEpoch> epochAfter(ProducerIdAndEpoch partitionsEpoch) {
        if (partitionsEpoch == epoch) {
            return Optional.empty();
        }
        used = true;
        return Optional.of(epoch);
    }

    @Override
    public Optional<BrokerException> lastError() {
        return Optional.empty(); // without a producer id, there is no transaction and no record
    }

    @Override
    public boolean allowsRetry(boolean newSequence) {
        TransactionState now = state();
        return !newSequence && (now == TransactionState.IN_TRANSACTION || now == TransactionState.COMMITTING);
    }

    /** Any thread may call it. */
    @Override
    public void recordsFailed(BrokerException cause) {
        if (state() != TransactionState.ABORTING) { // then records are meant to fail
            failed(cause);
        }
    }
}
