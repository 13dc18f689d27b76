package io.minikafka.consumer.listener;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tells the records that a listener has read from others at the same offsets, which a log gets after it has lost its end. Those
 * have another leader epoch or, on a broker that has started no new epoch, usually a later timestamp.
 *
 * <p>Threads: the polling thread.
 */
final class LogIdentity {
    private static final int MAX_EPOCHS = 8;

    private final NavigableMap<Long, Integer> epochs = new TreeMap<>(); // by their first offset
    private long newestTimestamp = -1;

    /** Adds the next record. One that is not after the last one replaces all from its offset on. */
    void add(long offset, int epoch, long timestamp) {
        while (!epochs.isEmpty() && epochs.lastKey() >= offset) {
            epochs.pollLastEntry();
        }
        if (epochs.isEmpty() || epochs.get(epochs.lastKey()) != epoch) {
            epochs.put(offset, epoch);
        }
        newestTimestamp = Math.max(newestTimestamp, timestamp);
    }

    boolean includes(long offset, int epoch, long timestamp) {
        Map.Entry<Long, Integer> known = epochs.floorEntry(offset);
        return known != null && known.getValue() == epoch && timestamp <= newestTimestamp;
    }

    void forgetBefore(long offset) {
        Long first = epochs.floorKey(offset);
        if (first != null) {
            epochs.headMap(first).clear();
        }
    }

    /** A copy that has the records of {@code later} from {@code offset} on. */
    LogIdentity continuedBy(LogIdentity later, long offset) {
        LogIdentity both = new LogIdentity();
        epochs.headMap(offset).forEach((first, epoch) -> both.add(first, epoch, newestTimestamp));
        later.epochs.forEach((first, epoch) -> both.add(Math.max(first, offset), epoch, later.newestTimestamp));
        return both;
    }

    /** The offset from which {@link #toString} describes no record. */
    long describedEnd() {
        return epochs.keySet().stream().skip(MAX_EPOCHS).findFirst().orElse(Long.MAX_VALUE);
    }

    /** As in {@code 1767225600000,100:3,150:4}. */
    @Override
    public String toString() {
        return newestTimestamp
                + epochs.entrySet().stream()
                        .limit(MAX_EPOCHS)
                        .map(epoch -> "," + epoch.getKey() + ":" + epoch.getValue())
                        .collect(Collectors.joining());
    }

    /** @throws IllegalArgumentException if {@link #toString} cannot have written the text */
    static LogIdentity parse(String text) {
        String[] parts = text.split("[,:]", -1);
        LogIdentity identity = new LogIdentity();
        for (int i = 1; i + 1 < parts.length; i += 2) {
            identity.add(Long.parseLong(parts[i]), Integer.parseInt(parts[i + 1]), Long.parseLong(parts[0]));
        }
        return identity;
    }
}
