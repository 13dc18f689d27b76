package io.minikafka.broker.log.recovery;

import java.util.Locale;

/**
 * Offsets of one segment whose records a replica cannot serve.
 *
 * @param upTo exclusive
 * @param isLost whether all other replicas have answered that they cannot repair it
 */
public record Damage(long from, long upTo, Kind kind, boolean isLost) {
    public enum Kind {
        /** The segment ends before these offsets, so readers would skip them. */
        MISSING,
        /** The segment has invalid bytes in their place. */
        CORRUPT;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Damage(long from, long upTo, Kind kind) {
        this(from, upTo, kind, false);
    }

    Damage between(long newFrom, long newUpTo) {
        return new Damage(newFrom, newUpTo, kind, isLost);
    }

    Damage lost() {
        return new Damage(from, upTo, kind, true);
    }

    boolean overlaps(long otherFrom, long otherUpTo) {
        return from < otherUpTo && otherFrom < upTo;
    }

    @Override
    public String toString() {
        return "offsets " + from + " to " + (upTo - 1) + " are " + kind.text();
    }
}
