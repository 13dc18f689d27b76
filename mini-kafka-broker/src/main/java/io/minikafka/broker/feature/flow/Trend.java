package io.minikafka.broker.feature.flow;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The sums of some measures for each minute of the last hour, and for each ten minutes of the last day, in two ring buffers. A measure
 * takes 816 bytes, from its first value on.
 */
final class Trend {
    /** A group with more topics counts as one that reads a hidden topic. */
    private static final int MAX_TOPICS = 64;

    private final Set<String> topics = new HashSet<>(); // of a group

    enum Measure {
        WRITTEN,
        BYTES,
        READ,
        /** The lag multiplied by the time for which it lasted. */
        LAG_MS,
        /** The time in which a part of the lag was unknown. */
        UNKNOWN_MS,
        /** The time that the samples cover. */
        SAMPLED_MS
    }

    enum Ring {
        HOUR(60_000, 0, 60),
        DAY(600_000, 60, 144);

        final long stepMs;
        final int steps;
        private final int firstIndex;

        Ring(long stepMs, int firstIndex, int steps) {
            this.stepMs = stepMs;
            this.firstIndex = firstIndex;
            this.steps = steps;
        }

        private int index(long step) {
            return firstIndex + Math.floorMod(step, steps);
        }
    }

    private final Map<Measure, float[]> sums = new EnumMap<>(Measure.class);
    private long lastMs; // of the last value other than 0
    private final long refusedMs;

    /** @param refusedMs the last time at which a value of this name may have found no room */
    Trend(long refusedMs) {
        this.refusedMs = refusedMs;
    }

    Trend() {
        this(Long.MIN_VALUE);
    }

    boolean isCompleteSince(long timeMs) {
        return refusedMs < timeMs;
    }

    /** The times never fall. */
    void add(long timeMs, Measure measure, double value) {
        if (value == 0) {
            return;
        }
        float[] own = sums.computeIfAbsent(measure, first -> new float[Ring.HOUR.steps + Ring.DAY.steps]);
        for (Ring ring : Ring.values()) {
            long step = timeMs / ring.stepMs;
            for (long reused = Math.max(lastMs / ring.stepMs, step - ring.steps) + 1; reused <= step; reused++) {
                int index = ring.index(reused);
                sums.values().forEach(some -> some[index] = 0);
            }
            own[ring.index(step)] += (float) value;
        }
        lastMs = timeMs;
    }

    /** @param step counted from the epoch */
    double sum(Ring ring, long step, Measure measure) {
        long age = lastMs / ring.stepMs - step;
        return !sums.containsKey(measure) || age < 0 || age >= ring.steps ? 0 : sums.get(measure)[ring.index(step)];
    }

    boolean isEmpty(long nowMs) {
        return nowMs - lastMs > Ring.DAY.steps * Ring.DAY.stepMs;
    }

    void includes(String topic) {
        if (topics.size() <= MAX_TOPICS) {
            topics.add(topic);
        }
    }

    boolean includesOnly(Predicate<String> isAllowed) {
        return topics.size() <= MAX_TOPICS && topics.stream().allMatch(isAllowed);
    }
}
