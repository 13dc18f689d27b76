package io.minikafka.broker.feature.queue.core;

import java.util.List;

/**
 * The unfinished records within {@value #OFFSETS} offsets; each list ascends. A page without records frees its slot, and is
 * stored as a tombstone.
 */
public record Page(int slot, List<Run> runs, List<DeadRun> dead) {
    /** A page begins at a multiple of this. */
    public static final int OFFSETS = 256;

    /** One call carries pages until they have this size together. */
    public static final int MAX_CALL_BYTES = 256 * 1024;

    static final int PAGE_BYTES = 160;
    static final int RUN_BYTES = 44;

    public Page {
        runs = List.copyOf(runs);
        dead = List.copyOf(dead);
    }

    public static Page free(int slot) {
        return new Page(slot, List.of(), List.of());
    }

    public boolean isFree() {
        return runs.isEmpty() && dead.isEmpty();
    }

    /** An estimate of its size, on the heap and as JSON. */
    public long bytes() {
        long bytes = PAGE_BYTES + (long) RUN_BYTES * runs.size();
        for (DeadRun run : dead) {
            bytes += RUN_BYTES + bytesOf(run.reason());
        }
        return bytes;
    }

    static int bytesOf(String reason) {
        return 48 + 2 * reason.length();
    }

    long records() {
        return recordsIn(0, Long.MAX_VALUE);
    }

    /** Counts from {@code from} up to {@code end}, which is not included. */
    long recordsIn(long from, long end) {
        long records = 0;
        for (Run run : runs) {
            records += Math.max(0, Math.min(run.last() + 1, end) - Math.max(run.first(), from));
        }
        for (DeadRun run : dead) {
            records += Math.max(0, Math.min(run.last() + 1, end) - Math.max(run.first(), from));
        }
        return records;
    }

    /** Its first offset divided by {@link #OFFSETS}. A free page has none. */
    long index() {
        return (runs.isEmpty() ? dead.get(0).first() : runs.get(0).first()) / OFFSETS;
    }
}
