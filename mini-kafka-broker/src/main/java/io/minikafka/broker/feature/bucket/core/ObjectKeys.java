package io.minikafka.broker.feature.bucket.core;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of the objects in a bucket. */
public final class ObjectKeys {
    public static final String FORMAT = "mini-kafka.json";
    public static final String POINTS = "restore-points/";
    public static final String SEGMENTS = "segments/";
    public static final String TAILS = "tails/";
    static final String SWEEPS = "sweeps/";

    private static final Pattern POINT = Pattern.compile(POINTS + "0{2}(\\d{18})\\.json\\.gz");
    private static final Pattern SWEEP = Pattern.compile(SWEEPS + "0{2}(\\d{18})");
    private static final Pattern DATA = Pattern.compile(
            "(?:" + SEGMENTS + "[\\w-]+/\\d+/\\d{20}-|" + TAILS + ")(\\d{1,18})-\\p{XDigit}{16}(?:-\\d+-\\d+)?\\.log");

    private ObjectKeys() {}

    public static String point(long number) {
        return POINTS + padded(number) + ".json.gz";
    }

    static String segment(PartitionId partition, long firstOffset, PointId round) {
        return SEGMENTS + partition + "/" + padded(firstOffset) + "-" + round + ".log";
    }

    static String tail(PointId round, int broker, int index) {
        return TAILS + round + "-" + broker + "-" + index + ".log";
    }

    /** The key of the notice that a sweep may delete the restore points before this number. */
    static String sweep(long firstKept) {
        return SWEEPS + padded(firstKept);
    }

    /** Returns the number in the notice of a sweep, or empty for any other key. */
    static OptionalLong numberOfSweep(String key) {
        return number(SWEEP.matcher(key));
    }

    /** Returns the number of a restore point, or empty for any other key. */
    static OptionalLong numberOfPoint(String key) {
        return number(POINT.matcher(key));
    }

    /** Returns the number of the round that wrote a remote segment or tail object, or empty for any other key. */
    static OptionalLong roundOfData(String key) {
        return number(DATA.matcher(key));
    }

    private static OptionalLong number(Matcher key) {
        return key.matches() ? OptionalLong.of(Long.parseLong(key.group(1))) : OptionalLong.empty();
    }

    private static String padded(long number) {
        String digits = Long.toString(number);
        return "0".repeat(20 - digits.length()) + digits;
    }
}
