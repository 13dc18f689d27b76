package io.minikafka.broker.feature.bucket.core;

import java.util.function.LongSupplier;

/**
 * The sizes and times of a backup. Tests use smaller ones.
 *
 * @param objectBytes the most bytes of batches in an object, unless a single batch is larger
 * @param minSegmentBytes a full restore point turns a tail of this size into a remote segment
 * @param uploadMs after this time, a round with a backlog writes a restore point with what it has uploaded so far
 * @param pointsPerFull the most restore points that build on one full restore point
 * @param history for how long a restore point is kept at least, in ms. It can change while the broker runs
 */
public record BackupLimits(
        int objectBytes, int minSegmentBytes, long uploadMs, int pointsPerFull, LongSupplier history) {
    /** How many objects a broker uploads, or a restore downloads, at the same time. */
    public static final int PARALLEL_REQUESTS = 4;

    private static final int MAX_OBJECT_BYTES = 16 << 20;

    /** {@code heapBytes} is the share of the heap that one object may take. */
    public static BackupLimits of(LongSupplier history, long heapBytes) {
        int objectBytes = (int) Math.min(MAX_OBJECT_BYTES, heapBytes);
        return new BackupLimits(objectBytes, 256 << 10, 60_000, 1_000, history);
    }

    public long historyMs() {
        return history.getAsLong();
    }
}
