package io.minikafka.broker.coordinator;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;

/**
 * A request has changed nothing, because something else has to happen first. The coordinator runs it once more when that has
 * happened, and serves other requests meanwhile.
 */
public final class NotYetException extends BrokerException {
    private static final long serialVersionUID = 1;

    private final transient CompletableFuture<?> awaited;

    private NotYetException(CompletableFuture<?> awaited, String what) {
        super(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "the coordinator waits until " + what);
        this.awaited = awaited;
    }

    /**
     * Returns only if {@code awaited} has succeeded.
     *
     * @param what it stands for, to complete the sentence "the coordinator waits until"
     */
    public static void unless(CompletableFuture<?> awaited, String what) {
        if (!awaited.isDone() || awaited.isCompletedExceptionally()) {
            throw new NotYetException(awaited, what);
        }
    }

    CompletableFuture<?> awaited() {
        return awaited;
    }
}
