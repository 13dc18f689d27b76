package io.minikafka.broker.feature.queue;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The outcomes of a request that waits for the coordinator, one for each partition. On the thread of the queues. */
final class Confirmation {
    static final int TIMEOUT_MS = 5_000;

    final CompletableFuture<List<Optional<BrokerException>>> result = new CompletableFuture<>();
    final long deadlineMs;
    private final List<Optional<BrokerException>> outcomes;
    private final BitSet open = new BitSet();

    Confirmation(int elements, long nowMs) {
        this.deadlineMs = nowMs + TIMEOUT_MS;
        this.outcomes = new ArrayList<>(Collections.nCopies(elements, Optional.empty()));
        open.set(0, elements);
        completeIfAll();
    }

    boolean isDone() {
        return result.isDone();
    }

    /** Only the first outcome of an element counts. */
    void set(int index, Optional<BrokerException> failure) {
        if (open.get(index)) {
            open.clear(index);
            outcomes.set(index, failure);
            completeIfAll();
        }
    }

    void timeOut() {
        Optional<BrokerException> late = Optional.of(BrokerException.ofElement(
                ErrorCode.REQUEST_TIMED_OUT,
                "the group's coordinator has not stored it within " + TIMEOUT_MS + " ms; it may still do so"));
        for (int index = open.nextSetBit(0); index >= 0; index = open.nextSetBit(index)) {
            set(index, late);
        }
    }

    private void completeIfAll() {
        if (open.isEmpty()) {
            result.complete(outcomes);
        }
    }
}
