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
    private final boolean isForDisk;

    /** The work takes too long for this thread, or for this time slice. */
    public SlowWriteException() {
        this(Optional.empty(), false);
    }

    /** The work can go on when {@code awaited} has completed or failed. */
    public SlowWriteException(CompletableFuture<?> awaited) {
        this(Optional.of(awaited), false);
    }

    private SlowWriteException(Optional<CompletableFuture<?>> awaited, boolean isForDisk) {
        super("to be written later", null, false, false); // it is no failure, so it has no stack trace
        this.awaited = awaited;
        this.isForDisk = isForDisk;
    }

    /** The write waits for the disk, which its client cannot foresee. So no later request of that client may overtake it. */
    public static SlowWriteException forDisk(CompletableFuture<?> awaited) {
        return new SlowWriteException(Optional.of(awaited), true);
    }

    public boolean isForDisk() {
        return isForDisk;
    }

    public Optional<CompletableFuture<?>> awaited() {
        return awaited;
    }
}
