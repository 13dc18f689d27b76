package io.minikafka.broker.cluster.replica;

/**
 * When a broker looks at all of its replicas: twice a second, and as often as it is asked while followers come or go.
 *
 * <p>Threads: one at a time calls {@link #due}, any {@link #followersChange}.
 */
final class ReplicaChecks {
    static final long INTERVAL_MS = 500;

    /** A leader waits {@link Follower#PATIENCE_MS} for a follower, and checks may be late. */
    static final long ALERT_MS = 3 * Follower.PATIENCE_MS;

    /** What has to be checked. */
    enum Due {
        NOTHING,
        /** Whether a leader has waited long enough for a follower. */
        WAITS,
        EVERYTHING
    }

    private volatile long alertUntilMs = Long.MIN_VALUE; // a race ends it a moment earlier
    private long nextMs = Long.MIN_VALUE;

    /** A follower has disconnected, has left an ISR, or is about to join one. */
    void followersChange(long nowMs) {
        alertUntilMs = nowMs + ALERT_MS;
    }

    Due due(long nowMs) {
        if (nowMs >= nextMs) {
            nextMs = nowMs + INTERVAL_MS;
            return Due.EVERYTHING;
        }
        return nowMs < alertUntilMs ? Due.WAITS : Due.NOTHING;
    }
}
