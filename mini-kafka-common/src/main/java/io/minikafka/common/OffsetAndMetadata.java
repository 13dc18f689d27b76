package io.minikafka.common;

import java.util.Objects;
import java.util.Optional;

/** A committed offset, which is the offset of the next record to read, with optional metadata. Immutable; equal by value. */
public final class OffsetAndMetadata {
    private final long offset;
    private final int leaderEpoch; // -1 if it is not known
    private final String metadata;

    public OffsetAndMetadata(long offset) {
        this(offset, "");
    }

    public OffsetAndMetadata(long offset, String metadata) {
        this(offset, Optional.empty(), metadata);
    }

    /** Creates an offset with its {@link #leaderEpoch}. Null metadata counts as empty. */
    public OffsetAndMetadata(long offset, Optional<Integer> leaderEpoch, String metadata) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset is " + offset + "; allowed: 0 and more");
        }
        this.offset = offset;
        this.leaderEpoch = leaderEpoch.orElse(-1);
        this.metadata = Objects.requireNonNullElse(metadata, "");
    }

    public long offset() {
        return offset;
    }

    /**
     * The leader epoch of the record before the offset. With it, the next consumer notices if the cluster has lost that record
     * and written others in its place. It has no part in {@link #equals}.
     */
    public Optional<Integer> leaderEpoch() {
        return leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch);
    }

    public String metadata() {
        return metadata;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OffsetAndMetadata
                && offset == ((OffsetAndMetadata) other).offset
                && metadata.equals(((OffsetAndMetadata) other).metadata);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(offset) + metadata.hashCode();
    }

    @Override
    public String toString() {
        return metadata.isEmpty() ? "offset " + offset : "offset " + offset + " (" + metadata + ")";
    }
}
