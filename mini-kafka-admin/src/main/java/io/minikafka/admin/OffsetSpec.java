package io.minikafka.admin;

import io.minikafka.common.api.OffsetTarget;

/** The new committed offset of a partition. An offset outside the log is moved to its nearest end. Immutable. */
public final class OffsetSpec {
    private final OffsetTarget to;

    private OffsetSpec(OffsetTarget.Kind kind, long value) {
        this.to = new OffsetTarget(kind, value);
    }

    /** To the first record. */
    public static OffsetSpec earliest() {
        return new OffsetSpec(OffsetTarget.Kind.EARLIEST, 0);
    }

    /** After the last record. */
    public static OffsetSpec latest() {
        return new OffsetSpec(OffsetTarget.Kind.LATEST, 0);
    }

    /** To this offset, 0 or above. */
    public static OffsetSpec offset(long offset) {
        return new OffsetSpec(OffsetTarget.Kind.OFFSET, atLeastZero("offset", offset));
    }

    /** To the first record at or after a time in ms since the epoch, or after the last record if there is none. */
    public static OffsetSpec forTimestamp(long timestampMs) {
        return new OffsetSpec(OffsetTarget.Kind.TIME, atLeastZero("timestampMs", timestampMs));
    }

    /** Moves the committed offset by this number of records, back if it is negative. Needs a commit. */
    public static OffsetSpec shiftBy(long records) {
        return new OffsetSpec(OffsetTarget.Kind.SHIFT, records);
    }

    private static long atLeastZero(String what, long value) {
        if (value < 0) {
            throw new IllegalArgumentException(what + " is " + value + "; allowed: 0 and above");
        }
        return value;
    }

    OffsetTarget to() {
        return to;
    }

    @Override
    public String toString() {
        return to.kind
                + (to.kind == OffsetTarget.Kind.EARLIEST || to.kind == OffsetTarget.Kind.LATEST ? "" : " " + to.value);
    }
}
