package io.minikafka.broker.log.segment;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Arrays;
import java.util.List;

/**
 * The transactions of a log that limit what {@code read_committed} consumers may read: those without a marker, and those whose
 * marker is not below the high watermark yet. Immutable; the array is never changed.
 */
public final class OpenTransactions {
    public static final OpenTransactions NONE = new OpenTransactions();
    /** For a log whose producers are still being read. */
    public static final OpenTransactions UNKNOWN = new OpenTransactions();

    private final OpenTransaction[] transactions; // by first offset
    private final boolean anyEnded;

    private OpenTransactions(OpenTransaction... transactions) {
        this.transactions = transactions;
        this.anyEnded = Arrays.stream(transactions).anyMatch(OpenTransaction::isEnded);
    }

    /** These and {@code begun}. */
    public OpenTransactions with(OpenTransaction begun) {
        int at = transactions.length;
        while (at > 0 && transactions[at - 1].firstOffset() > begun.firstOffset()) {
            at--;
        }
        OpenTransaction[] more = new OpenTransaction[transactions.length + 1];
        System.arraycopy(transactions, 0, more, 0, at);
        more[at] = begun;
        System.arraycopy(transactions, at, more, at + 1, transactions.length - at);
        return new OpenTransactions(more);
    }

    /** The same after the marker of a producer's open transaction was written. */
    public OpenTransactions ended(long producerId, long markerOffset) {
        OpenTransaction[] changed = transactions.clone();
        for (int i = 0; i < changed.length; i++) {
            if (changed[i].producerId() == producerId && !changed[i].isEnded()) {
                changed[i] = changed[i].endedAt(markerOffset);
            }
        }
        return new OpenTransactions(changed);
    }

    /** Without those whose marker consumers can read. */
    public OpenTransactions above(long highWatermark) {
        if (!anyEnded) {
            return this;
        }
        OpenTransaction[] left = Arrays.stream(transactions)
                .filter(transaction -> transaction.markerOffset() >= highWatermark)
                .toArray(OpenTransaction[]::new);
        return left.length == 0 ? NONE : left.length == transactions.length ? this : new OpenTransactions(left);
    }

    /** The first offset that a {@code read_committed} consumer may not read yet. */
    public long lastStableOffset(long highWatermark) {
        for (OpenTransaction transaction : transactions) {
            if (transaction.markerOffset() >= highWatermark) {
                return Math.min(transaction.firstOffset(), highWatermark);
            }
        }
        return highWatermark;
    }

    /** The first offset of the transactions without a marker; {@code otherwise} if there are none. */
    public long firstOpen(long otherwise) {
        for (OpenTransaction transaction : transactions) {
            if (!transaction.isEnded()) {
                return transaction.firstOffset();
            }
        }
        return otherwise;
    }

    /** By first offset. */
    public List<OpenTransaction> all() {
        return List.of(transactions);
    }

    /** Those without a marker, by first offset. */
    public List<OpenTransaction> open() {
        if (transactions.length == 0) {
            return List.of();
        }
        return Arrays.stream(transactions)
                .filter(transaction -> !transaction.isEnded())
                .toList();
    }

    /** Throws a {@link BrokerException} with LEADER_NOT_AVAILABLE if this is {@link #UNKNOWN}. */
    public void requireKnown(TopicPartition partition) {
        if (this == UNKNOWN) {
            throw new BrokerException(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "the open transactions of " + partition + " are still being read from the log");
        }
    }
}
