package io.minikafka.broker.request;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The rest of a request must be written later, because it would delay other clients or waits for an answer. Unlike a {@link
 * YieldException} it is checked: the produce paths turn each unchecked exception into the error of one partition, and this one has to pass.
 */
public final class SlowWriteException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Optional<CompletableFuture<?>> awaited;

    /** The work takes too long for this thread, or for this time slice. */
    public SlowWriteException() {
        this(Optional.empty());
    }

    /** The work can go on when {@code awaited} has completed or failed. */
    public SlowWriteException(CompletableFuture<?> awaited) {
        this(Optional.of(awaited));
    }

    private SlowWriteException(Optional<CompletableFuture<?>> awaited) {
        super("to be written later", null, false, false); // it is no failure, so it has no stack trace
        this.awaited = awaited;
    }

    public Optional<CompletableFuture<?>> awaited() {
        return awaited;
    }
}
