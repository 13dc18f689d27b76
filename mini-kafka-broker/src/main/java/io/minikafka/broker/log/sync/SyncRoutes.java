package io.minikafka.broker.log.sync;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The rule that chooses the route of an append to the disk, from the durations of the journal's fsyncs: the journal or the segment, and
 * the appending loop or the journal's thread.
 *
 * <p>Threads: any; one round at a time calls {@link #synced}.
 */
final class SyncRoutes {
    /** Writing more than this twice takes longer than an fsync of the segment, and delays the small writes of other logs. */
    private static final int MAX_JOURNALED_BYTES = 192 << 10;

    /** A larger frame comes from a stream, which is faster if the loop appends its next batches during the fsync. */
    private static final int MAX_BYTES_ON_LOOP = 12 << 10;

    /** What a quick fsync may take, with 2 ns for each byte. */
    private static final long QUICK_NANOS = 1_000_000;

    /** Shorter delays prove little, because on a busy machine the thread waits for a core after its fsync. */
    private static final long SLOW_NANOS = 20_000_000;

    /** A quick fsync earns one point, another costs two, and a slow one or a pause costs all. */
    private static final int CREDIT_FOR_LOOPS = 100;

    /** For so long, an fsync tells something about the disk. */
    private static final long MEMORY_NANOS = 2_000_000_000;

    /** A slow disk is flooded by over 25 MB/s, a fifth of a cloud volume's throughput, once that has piled up for 200 ms. */
    private static final long FLOOD_NANOS_PER_BYTE = 40;

    private static final long FLOOD_NANOS = 200_000_000;
    private static final int MAX_JOURNALED_BYTES_IN_FLOOD = 32 << 10;

    /** On a slow disk, a checkpoint finds no more than this in a segment. Everybody waits while the disk writes it. */
    private static final int MAX_UNSYNCED_BYTES = 2 << 20;

    private volatile int credit;
    private volatile long lastQuickSyncNanos;
    private final AtomicLong drainedNanos; // when the appends so far would end at the rate of a flood

    SyncRoutes(long nowNanos) {
        lastQuickSyncNanos = nowNanos - MEMORY_NANOS;
        drainedNanos = new AtomicLong(nowNanos);
    }

    void synced(int bytes, long startNanos, long endNanos) {
        long nanos = endNanos - startNanos;
        boolean isQuick = nanos < QUICK_NANOS + 2L * bytes;
        credit = nanos >= SLOW_NANOS || isSlow(startNanos)
                ? 0
                : Math.clamp(credit + (isQuick ? 1L : -2L), 0, 2 * CREDIT_FOR_LOOPS);
        lastQuickSyncNanos = isQuick ? endNanos : lastQuickSyncNanos;
    }

    /** Whether a loop should sync a frame of this size itself. */
    boolean usesLoop(int bytes, long nowNanos) {
        return bytes <= MAX_BYTES_ON_LOOP && credit >= CREDIT_FOR_LOOPS && !isSlow(nowNanos);
    }

    void appended(int bytes, long nowNanos) {
        if (isSlow(nowNanos)) {
            drainedNanos.updateAndGet(before -> nowNanos
                    + Math.min(2 * FLOOD_NANOS, Math.max(0, before - nowNanos) + bytes * FLOOD_NANOS_PER_BYTE));
        }
    }

    /** Whether the journal should take a log's append, given its bytes that would then wait for a round, and for a sync of its segment. */
    boolean usesJournal(int waitingBytes, int unsyncedBytes, long nowNanos) {
        if (!isSlow(nowNanos)) {
            return waitingBytes <= MAX_JOURNALED_BYTES;
        }
        boolean isFlooded = drainedNanos.get() - nowNanos > FLOOD_NANOS;
        return waitingBytes <= (isFlooded ? MAX_JOURNALED_BYTES_IN_FLOOD : MAX_JOURNALED_BYTES)
                && unsyncedBytes <= MAX_UNSYNCED_BYTES;
    }

    private boolean isSlow(long nowNanos) {
        return nowNanos - lastQuickSyncNanos >= MEMORY_NANOS;
    }
}
