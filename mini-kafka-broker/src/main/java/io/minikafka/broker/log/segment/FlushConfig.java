package io.minikafka.broker.log.segment;

/**
 * When a log is fsynced. Both limits apply with each policy.
 *
 * @param intervalMs the longest time that an append waits for its fsync to begin, or {@link #NO_LIMIT}
 * @param messages an append that brings the number of unsynced records to this is fsynced before it is acknowledged, or
 *     {@link #NO_LIMIT}. Always 1 with {@link FlushPolicy#COMMIT}
 */
public record FlushConfig(FlushPolicy policy, long intervalMs, long messages) {
    public static final long NO_LIMIT = Long.MAX_VALUE;
    public static final FlushConfig OS = new FlushConfig(FlushPolicy.OS, NO_LIMIT, NO_LIMIT);

    public FlushConfig {
        if (intervalMs < 0 || messages < 1) {
            throw new IllegalArgumentException(
                    "intervalMs " + intervalMs + " must be at least 0, messages " + messages + " at least 1");
        }
        if (policy == FlushPolicy.COMMIT) {
            messages = 1;
        }
    }

    /** Whether appends, all or some, are committed only after their fsync. */
    public boolean syncsCommits() {
        return messages != NO_LIMIT;
    }

    /** Whether each append is. */
    public boolean syncsEachCommit() {
        return messages == 1;
    }

    /** Whether an fsync begins after some time. */
    public boolean isTimed() {
        return intervalMs != NO_LIMIT;
    }
}
