package io.minikafka.cli.copy;

import java.util.Optional;

/**
 * How far one partition is copied.
 *
 * @param sourceOffset all selected records before it are in the target
 * @param targetOffset the target had reached this offset by then
 * @param pending the next batch, which may or may not be in the target
 */
record Checkpoint(long sourceOffset, long targetOffset, Optional<Pending> pending) {
    /** A batch with the selected records from the checkpoint's source offset up to {@code sourceEnd}. */
    record Pending(long sourceEnd, long producerId, int baseSequence) {}

    Checkpoint(long sourceOffset, long targetOffset) {
        this(sourceOffset, targetOffset, Optional.empty());
    }

    Checkpoint with(Pending batch) {
        return new Checkpoint(sourceOffset, targetOffset, Optional.of(batch));
    }

    /** The offset up to which the source has been read. */
    long readOffset() {
        return pending.map(Pending::sourceEnd).orElse(sourceOffset);
    }
}
