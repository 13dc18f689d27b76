package io.minikafka.common;

import java.util.Objects;

/**
 * A committed offset, which is the offset of the next record to read, with optional metadata. Immutable; equal by
 * value. It is not final only because the deprecated class of the same name extends it.
 */
public class OffsetAndMetadata {
    private final long offset;
    private final String metadata;

    public OffsetAndMetadata(long offset) {
        this(offset, "");
    }

    public OffsetAndMetadata(long offset, String metadata) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset is " + offset + "; allowed: 0 and more");
        }
        this.offset = offset;
        this.metadata = Objects.requireNonNull(metadata, "metadata");
    }

    public final long offset() {
        return offset;
    }

    public final String metadata() {
        return metadata;
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof OffsetAndMetadata
                && offset == ((OffsetAndMetadata) other).offset
                && metadata.equals(((OffsetAndMetadata) other).metadata);
    }

    @Override
    public final int hashCode() {
        return 31 * Long.hashCode(offset) + metadata.hashCode();
    }

    @Override
    public final String toString() {
        return metadata.isEmpty() ? "offset " + offset : "offset " + offset + " (" + metadata + ")";
    }
}
