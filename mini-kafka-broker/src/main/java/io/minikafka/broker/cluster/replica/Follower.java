package io.minikafka.broker.cluster.replica;

import java.util.function.LongSupplier;

/** What a leader knows about one of its followers. */
final class Follower {
    static final long PATIENCE_MS = 100;

    private static final long UNKNOWN = -1;

    long brokerEpoch = UNKNOWN;
    long position = UNKNOWN;
    long startOffset;
    private long writtenOffset = UNKNOWN; // may be beyond the position, which has to be on its disk
    private long owedOffset = UNKNOWN; // it has written that far, and the leader has synced that far
    private long owedSinceMs;
    private long caughtUpMs;
    private LongSupplier lagMs = FollowerFetch.NO_WAIT; // of the last fetch
    private long leadersEnd = Long.MAX_VALUE; // at the last fetch
    private long fetchedMs;
    private long awaitedSinceMs = Long.MIN_VALUE / 2;
    private long disconnectedMs = Long.MAX_VALUE;

    /** A new follower has some time to begin. */
    Follower(long nowMs) {
        caughtUpMs = nowMs;
    }

    void fetched(FollowerFetch fetch, long endOffset, long nowMs) {
        if (fetch.brokerEpoch() > brokerEpoch) {
            brokerEpoch = fetch.brokerEpoch();
            leadersEnd = Long.MAX_VALUE;
        }
        position = fetch.storedOffset();
        writtenOffset = fetch.offset();
        owedOffset = Math.min(owedOffset, writtenOffset); // it may have started again with less
        startOffset = fetch.startOffset();
        caughtUpMs = caughtUpMs(nowMs);
        lagMs = fetch.lagMs();
        if (fetch.offset() >= endOffset) {
            caughtUpMs = nowMs;
        } else if (fetch.offset() >= leadersEnd) {
            caughtUpMs = Math.max(caughtUpMs, fetchedMs);
            // Only one fetch behind. Under load it would stay so forever if the high watermark did not wait.
            awaitedSinceMs = nowMs - awaitedSinceMs > 10 * PATIENCE_MS ? nowMs : awaitedSinceMs;
        }
        leadersEnd = endOffset;
        fetchedMs = nowMs;
        disconnectedMs = Long.MAX_VALUE;
    }

    /** The leader's log is stored up to this offset. The follower has the lag time to sync what it has written of that. */
    void expectSync(long leadersStoredOffset, long nowMs) {
        if (position >= owedOffset) {
            owedOffset = Math.min(leadersStoredOffset, writtenOffset);
            owedSinceMs = nowMs;
        }
    }

    private long syncLagMs(long nowMs) {
        return position < owedOffset ? nowMs - owedSinceMs : 0;
    }

    void disconnected(long nowMs) {
        disconnectedMs = Math.min(disconnectedMs, nowMs);
    }

    /** Whether the high watermark waits for this follower, so that it can join the ISR. */
    boolean isAwaited(long nowMs) {
        return nowMs - awaitedSinceMs < PATIENCE_MS
                && disconnectedMs == Long.MAX_VALUE
                && syncLagMs(nowMs) < 10 * PATIENCE_MS;
    }

    /** @param graceMs is added to both limits */
    boolean keepsUp(long nowMs, long lagTimeMaxMs, long graceMs) {
        return nowMs - inSyncMs(nowMs) - graceMs <= lagTimeMaxMs && nowMs - graceMs - PATIENCE_MS <= disconnectedMs;
    }

    /** Before this time, only a fetch or a disconnect can give a reason to take it into the ISR or out of it. */
    long settledUntilMs(boolean isInIsr, long nowMs, long lagTimeMaxMs) {
        if (isInIsr) {
            return disconnectedMs == Long.MAX_VALUE ? inSyncMs(nowMs) + lagTimeMaxMs : nowMs;
        }
        return position == UNKNOWN || nowMs - disconnectedMs > PATIENCE_MS ? Long.MAX_VALUE : nowMs;
    }

    /** When it last had fetched and synced what the leader had. */
    private long inSyncMs(long nowMs) {
        return Math.min(caughtUpMs(nowMs), nowMs - syncLagMs(nowMs));
    }

    private long caughtUpMs(long nowMs) {
        return Math.max(caughtUpMs, nowMs - lagMs.getAsLong());
    }
}
