package io.minikafka.broker.log.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.util.List;
import java.util.Optional;

/** Decides whether a producer may write its next batch, and which transaction a marker ends. Changes nothing. */
record ProducerRules(TopicPartition partition) {
    /**
     * Checks a batch that is no retry: first its epoch, then its transaction, then its sequence.
     *
     * @param previous the batch before this one in the same append; null if there is none
     * @param guard the producer's guard now
     * @param guards what the append brings
     */
    void requireNext(
            RecordBatch batch,
            RecordBatch previous,
            Optional<ProducerState> state,
            long guard,
            List<TransactionGuard> guards) {
        boolean follows = previous != null && previous.producerId() == batch.producerId();
        boolean known = follows || state.isPresent();
        short epoch = follows ? previous.producerEpoch() : known ? state.get().epoch() : RecordBatch.NO_PRODUCER_EPOCH;
        if (batch.producerEpoch() < epoch) {
            throw oldEpoch(batch.producerId(), batch.producerEpoch(), epoch);
        }
        boolean fromZero = follows
                ? continuesTransaction(batch, previous)
                : !isInTransaction(batch, state) && begin(batch, guard, guards);
        if (!known && !fromZero) {
            return;
        }
        int expected = batch.producerEpoch() > epoch
                ? 0
                : follows
                        ? ProducerState.sequenceAfter(previous.lastSequence())
                        : state.get().nextSequence();
        if (!follows && known && state.get().hasWritten(batch)) {
            // Clients take that as written. One that has waited for a leader that was cut off may come so late.
            throw new BrokerException(
                    ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
                    "append to " + partition + ": producer " + batch.producerId() + " has written sequence "
                            + batch.baseSequence() + " of epoch " + batch.producerEpoch() + " long ago");
        }
        if (batch.baseSequence() != expected) {
            throw outOfOrder(
                    batch,
                    "epoch " + batch.producerEpoch() + " must go on with sequence " + expected + ", but came with "
                            + batch.baseSequence());
        }
    }

    private boolean continuesTransaction(RecordBatch batch, RecordBatch previous) {
        if (batch.isTransactional() != previous.isTransactional()
                || (batch.isTransactional() && batch.producerEpoch() != previous.producerEpoch())) {
            throw notOfTransaction(batch);
        }
        return false;
    }

    /** Whether the batch needs no permission to begin a transaction. */
    private boolean isInTransaction(RecordBatch batch, Optional<ProducerState> state) {
        boolean open = state.isPresent() && state.get().isOpen();
        if (!batch.isTransactional()) {
            if (open) {
                throw notOfTransaction(batch);
            }
            return true;
        }
        if (open && batch.producerEpoch() > state.get().epoch()) {
            throw concurrent(
                    batch.producerId(),
                    "its transaction of epoch " + state.get().epoch() + " has not ended yet");
        }
        return open;
    }

    /** Returns whether the batch must have sequence 0, even if the producer is not known. */
    private boolean begin(RecordBatch batch, long guard, List<TransactionGuard> guards) {
        for (TransactionGuard brought : guards) {
            if (brought.producerId() == batch.producerId()
                    && brought.producerEpoch() == batch.producerEpoch()
                    && brought.number() == guard) {
                return brought.transactionVersion() >= 2;
            }
        }
        throw concurrent(batch.producerId(), "its transaction has ended meanwhile, or the coordinator was not asked");
    }

    /**
     * Whether a marker ends the open transaction. If not, it came for a transaction without records in this log, or it is
     * repeated.
     *
     * @throws BrokerException INVALID_PRODUCER_EPOCH if it is for another transaction, TRANSACTION_COORDINATOR_FENCED if a
     *     later coordinator has written a marker
     */
    boolean ends(TransactionMarker marker, Optional<ProducerState> state) {
        if (state.isEmpty()) {
            return false;
        }
        ProducerState known = state.get();
        if (marker.producerEpoch() < known.epoch() || (known.isOpen() && !marker.ends(known.epoch()))) {
            throw oldEpoch(marker.producerId(), marker.producerEpoch(), known.epoch());
        }
        if (marker.coordinatorEpoch() < known.coordinatorEpoch()) {
            throw new BrokerException(
                    ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                    "a marker for producer " + marker.producerId() + " in " + partition + " has coordinator epoch "
                            + marker.coordinatorEpoch() + ", but there is one of epoch " + known.coordinatorEpoch());
        }
        return known.isOpen();
    }

    /** Whether the marker belongs to a transaction before the current one. */
    static boolean isRepeated(TransactionMarker marker, ProducerState state) {
        return marker.raisesEpoch() && marker.producerEpoch() <= state.epoch();
    }

    private BrokerException oldEpoch(long producerId, short epoch, short newer) {
        return new BrokerException(
                ErrorCode.INVALID_PRODUCER_EPOCH,
                "append to " + partition + ": producer " + producerId + " comes with epoch " + epoch + ", but epoch "
                        + newer + " has written already");
    }

    private BrokerException concurrent(long producerId, String why) {
        return new BrokerException(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                "append to " + partition + ": producer " + producerId + " cannot begin a transaction: " + why);
    }

    private BrokerException notOfTransaction(RecordBatch batch) {
        return new BrokerException(
                ErrorCode.INVALID_TXN_STATE,
                "append to " + partition + ": producer " + batch.producerId()
                        + " has an open transaction, and the batch with sequence " + batch.baseSequence()
                        + " is not part of it");
    }

    BrokerException outOfOrder(RecordBatch batch, String what) {
        return new BrokerException(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "append to " + partition + ": producer " + batch.producerId() + ": " + what);
    }
}
