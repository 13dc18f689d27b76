package io.minikafka.it.soak;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What clients know of one topic: each offset has one value, and each value one offset, whoever saw it. Threads: any.
 */
public final class History {
    private final Findings findings;
    private final List<Map<Long, String>> values = new ArrayList<>();
    private final Map<String, String> places = new HashMap<>();

    public History(int partitions, Findings findings) {
        this.findings = findings;
        for (int i = 0; i < partitions; i++) {
            values.add(new HashMap<>());
        }
    }

    /** Notes a record that {@code who} has read, or was told is there for good. */
    public synchronized void saw(String who, int partition, long offset, String value) {
        String other = values.get(partition).putIfAbsent(offset, value);
        if (other != null && !other.equals(value)) {
            findings.wrong(
                    place(partition, offset) + " is \"" + value + "\" for " + who + ", and was \"" + other + '"');
        }
        if (other == null) {
            String before = places.putIfAbsent(value, place(partition, offset));
            if (before != null) {
                findings.wrong(
                        '"' + value + "\" is at " + before + " and for " + who + " at " + place(partition, offset));
            }
        }
    }

    synchronized boolean has(String value) {
        return places.containsKey(value);
    }

    private static String place(int partition, long offset) {
        return partition + ":" + offset;
    }
}
