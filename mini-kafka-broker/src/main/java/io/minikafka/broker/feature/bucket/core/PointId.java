package io.minikafka.broker.feature.bucket.core;

import java.util.HexFormat;

/**
 * Identifies a restore point, and the round that tries to write it.
 *
 * @param number counts from 1 without gaps
 * @param tag random for each round, so that the objects of two attempts never have the same key
 */
public record PointId(long number, long tag) {
    /** Comes before the first restore point. */
    public static final PointId NONE = new PointId(0, 0);

    public static String tagText(long tag) {
        return HexFormat.of().toHexDigits(tag);
    }

    @Override
    public String toString() {
        return number + "-" + tagText(tag);
    }
}
