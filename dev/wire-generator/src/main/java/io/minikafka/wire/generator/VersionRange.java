package io.minikafka.wire.generator;

import java.util.ArrayList;
import java.util.List;

/** A range of versions. The specifications write {@code 3}, {@code 0-4}, {@code 9+} or {@code none}. */
record VersionRange(int lowest, int highest) {
    static final VersionRange NONE = new VersionRange(0, -1);

    static VersionRange of(String text) {
        if (text.equals("none")) {
            return NONE;
        }
        if (text.endsWith("+")) {
            return new VersionRange(Integer.parseInt(text.substring(0, text.length() - 1)), Short.MAX_VALUE);
        }
        int dash = text.indexOf('-');
        int lowest = Integer.parseInt(dash < 0 ? text : text.substring(0, dash));
        return new VersionRange(lowest, dash < 0 ? lowest : Integer.parseInt(text.substring(dash + 1)));
    }

    boolean isEmpty() {
        return lowest > highest;
    }

    boolean contains(int version) {
        return lowest <= version && version <= highest;
    }

    VersionRange and(VersionRange other) {
        return new VersionRange(Math.max(lowest, other.lowest), Math.min(highest, other.highest));
    }

    /** Java code that tests whether {@code version} is in this range, given that it is in {@code known}. */
    String condition(VersionRange known) {
        if (and(known).isEmpty()) {
            return "false";
        }
        List<String> tests = new ArrayList<>();
        if (lowest > known.lowest) {
            tests.add("version >= " + lowest);
        }
        if (highest < known.highest) {
            tests.add("version <= " + highest);
        }
        return tests.isEmpty() ? "true" : String.join(" && ", tests);
    }
}
