package io.minikafka.admin;

import java.util.OptionalLong;

/**
 * The old and the new committed offset of a partition. With {@link Execution#DRY_RUN} the new one is not committed.
 * Immutable.
 */
public final class OffsetReset {
    private final OptionalLong oldOffset;
    private final long newOffset;

    OffsetReset(long oldOffset, long newOffset) {
        this.oldOffset = Values.offset(oldOffset);
        this.newOffset = newOffset;
    }

    /** Empty without an earlier commit. */
    public OptionalLong oldOffset() {
        return oldOffset;
    }

    public long newOffset() {
        return newOffset;
    }

    @Override
    public String toString() {
        return oldOffset + " -> " + newOffset;
    }
}
