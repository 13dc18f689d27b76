package io.minikafka.admin;

import io.minikafka.common.api.LostOffsets;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Records that a partition has lost, or may have lost. Immutable. */
public final class LossDescription {
    private final LostOffsets told;

    LossDescription(LostOffsets told) {
        this.told = told;
    }

    /**
     * {@code end} or {@code start} (that part of the log is missing), {@code gap}, {@code set-aside}, {@code damaged}, {@code journal},
     * {@code directory}, {@code election} or {@code unknown}. Later releases may add kinds.
     */
    public String kind() {
        return told.kind;
    }

    /** The first offset that is affected; empty if it is not known. */
    public OptionalLong firstOffset() {
        return Values.offset(told.firstOffset);
    }

    /** The offset after the last one that is affected; empty if it is not known. */
    public OptionalLong endOffset() {
        return Values.offset(told.endOffset);
    }

    /** When the broker found the loss. Empty for a {@code gap}, which each start finds again. */
    public Optional<Instant> time() {
        return Values.time(told.timeMs);
    }

    /** A text for people. */
    public String description() {
        return told.description;
    }

    @Override
    public String toString() {
        return told.description;
    }
}
