package io.minikafka.broker.transaction;

import io.minikafka.common.error.BrokerException;
import java.util.Optional;

/** What goes on between the decision about a transaction and its end in all partitions. On the coordinator's owner only. */
final class TransactionEnd {
    private final MarkerRun markers;
    private final Waiters untilWritten;
    private final Waiters untilComplete;
    private boolean isAnswerable;

    TransactionEnd(TransactionContext context, MarkerRun markers) {
        this.markers = markers;
        this.untilWritten = new Waiters(context.clock());
        this.untilComplete = new Waiters(context.clock());
    }

    /** Why a marker could not be written, with its partition; empty if none has failed so far. */
    Optional<String> markerFailure() {
        return markers.failure();
    }

    /** Answers the requests that wait in {@link #untilWritten}. Later ones need not wait. */
    void answer() {
        isAnswerable = true;
        untilWritten.happened();
    }

    boolean isAnswerable() {
        return isAnswerable;
    }

    /** Requests that wait for the markers. */
    Waiters untilWritten() {
        return untilWritten;
    }

    /** Requests for which the transactional id has to be ready for its next transaction. */
    Waiters untilComplete() {
        return untilComplete;
    }

    void close(BrokerException reason) {
        markers.cancel();
        untilWritten.fail(reason);
        untilComplete.fail(reason);
    }
}
