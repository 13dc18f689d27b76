package io.minikafka.broker.log.sync;

/**
 * How far a log is on the disk.
 *
 * @param recoveryPoint the batches, indexes and leader epochs before it are on the disk, so recovery trusts them
 * @param syncedOffset the batches before it are on the disk, so a log that ends earlier has lost records. It is at least the recovery
 *     point
 */
public record FlushProgress(long recoveryPoint, long syncedOffset) {
    public static final FlushProgress NONE = new FlushProgress(0, 0);

    public FlushProgress {
        syncedOffset = Math.max(recoveryPoint, syncedOffset);
    }

    /** What is left when the log ends at {@code offset}. */
    public FlushProgress upTo(long offset) {
        return new FlushProgress(Math.min(recoveryPoint, offset), Math.min(syncedOffset, offset));
    }

    public boolean isBehind(FlushProgress other) {
        return recoveryPoint < other.recoveryPoint || syncedOffset < other.syncedOffset;
    }
}
