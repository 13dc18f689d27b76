package io.minikafka.broker.feature.bucket.tier;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostSegments;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;

/** Why the last download of a segment has failed, and what follows from that. */
record DownloadFailure(Cause cause, String message, long timeMs) {
    private static final long RECHECK_MS = 60_000;

    enum Cause {
        /** Readers wait. For the other causes, they get an error. */
        STORE,
        OBJECT,
        DISK
    }

    /** @param thrown by {@link CacheFiles#download} */
    static DownloadFailure of(SegmentId id, Throwable thrown, long nowMs) {
        String records = "old records of " + id.name();
        if (thrown instanceof IOException) {
            return new DownloadFailure(
                    Cause.DISK, records + " cannot be written to the cache: " + thrown.getMessage(), nowMs);
        }
        BrokerException why = BrokerException.of(thrown);
        if (Failures.isDamage(why)) {
            String fault = LostSegments.fault(id.name().toString(), id.segment(), why.getMessage());
            return new DownloadFailure(Cause.OBJECT, fault, nowMs);
        }
        return new DownloadFailure(Cause.STORE, records + " cannot be downloaded: " + why.getMessage(), nowMs);
    }

    boolean isRecent(long nowMs) {
        return nowMs - timeMs < (cause == Cause.STORE ? Retries.INTERVAL_MS : CacheEntry.IDLE_MS);
    }

    boolean failsReaders(long nowMs) {
        return cause != Cause.STORE && isRecent(nowMs);
    }

    boolean isRecheckDue(long nowMs) {
        return cause == Cause.OBJECT && nowMs - timeMs > RECHECK_MS;
    }

    /** A failure of the store or the disk is a fault only while readers keep trying. */
    boolean isFault(long nextAttemptMs) {
        return cause == Cause.OBJECT || nextAttemptMs - timeMs <= CacheEntry.IDLE_MS;
    }
}
