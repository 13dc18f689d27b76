package io.minikafka.broker.feature.queue.core;

import io.netty.util.collection.LongObjectHashMap;
import java.util.Optional;

/**
 * The unfinished records of each key, as a circular list through {@link LiveRun#nextOfKey}. The map has the newest record of a
 * key, which points to the oldest one and knows the length. Only the oldest one is ever removed.
 */
final class KeyOrder {
    /** The map has 12 bytes for each slot, and two to four slots for each key. */
    private static final int KEY_BYTES = 48;

    private LongObjectHashMap<LiveRun> newest = new LongObjectHashMap<>();
    private int mostKeys;
    private long longestKey = ReadRecord.NO_KEY;

    /** The first record of a key, and how many it has. */
    record Backlog(long offset, int records) {}

    /** Returns whether it is the only record of its key. */
    boolean add(LiveRun run) {
        LiveRun before = newest.put(run.key, run);
        if (before == null) {
            run.nextOfKey = run;
            run.recordsOfKey = 1;
            mostKeys = Math.max(mostKeys, newest.size());
            return true;
        }
        run.nextOfKey = before.nextOfKey;
        run.recordsOfKey = before.recordsOfKey + 1;
        before.nextOfKey = run;
        LiveRun longest = newest.get(longestKey);
        if (longest == null || longest.recordsOfKey < run.recordsOfKey) {
            longestKey = run.key;
        }
        return false;
    }

    /** Returns the record that is the oldest of the key now, or null. */
    LiveRun remove(LiveRun oldest) {
        LiveRun last = newest.get(oldest.key);
        if (--last.recordsOfKey > 0) {
            last.nextOfKey = oldest.nextOfKey;
            return oldest.nextOfKey;
        }
        newest.remove(oldest.key);
        if (mostKeys > 1024 && newest.size() < mostKeys / 8) { // the map never shrinks by itself
            var smaller = new LongObjectHashMap<LiveRun>();
            smaller.putAll(newest);
            newest = smaller;
            mostKeys = newest.size();
        }
        return null;
    }

    /** The key that had most records when it last grew. */
    Optional<Backlog> longest() {
        return Optional.ofNullable(newest.get(longestKey))
                .map(last -> new Backlog(last.nextOfKey.first, last.recordsOfKey));
    }

    long bytes() {
        return (long) KEY_BYTES * mostKeys;
    }
}
