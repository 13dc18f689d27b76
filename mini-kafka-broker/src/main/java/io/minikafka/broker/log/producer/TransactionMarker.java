package io.minikafka.broker.log.producer;

import io.minikafka.common.record.EndTransactionMarker;
import java.nio.ByteBuffer;

/**
 * The end of a producer's transaction, as its coordinator decided it.
 *
 * @param producerEpoch with transaction version 2 the epoch of the next transaction, so higher than that of the batches
 * @param committed whether consumers may read the records
 * @param coordinatorEpoch the leader epoch of the coordinator's log
 * @param transactionVersion 1, or 2 for producers that raise their epoch with each transaction
 */
public record TransactionMarker(
        long producerId, short producerEpoch, boolean committed, int coordinatorEpoch, int transactionVersion) {
    /** Whether the epoch tells a transaction from the one before it. */
    boolean raisesEpoch() {
        return transactionVersion >= 2;
    }

    /**
     * Whether it can end a transaction with this producer epoch. If not, it is a late marker of an earlier one, or the commit of a later
     * one. Then the transaction has lost its own marker and may have been aborted, so {@code OpenTransactionCheck} has to end it.
     */
    public boolean ends(short epoch) {
        if (!raisesEpoch()) {
            return epoch <= producerEpoch;
        }
        return committed ? epoch + 1 == producerEpoch : epoch < producerEpoch;
    }

    public ByteBuffer toBatch(long nowMs) {
        return new EndTransactionMarker(committed, coordinatorEpoch).toBatch(producerId, producerEpoch, nowMs);
    }
}
