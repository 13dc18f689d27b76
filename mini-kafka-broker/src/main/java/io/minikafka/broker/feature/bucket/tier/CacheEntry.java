package io.minikafka.broker.feature.bucket.tier;

import io.minikafka.broker.log.DetachedSegment;

/** A downloaded segment and its use. Threads: the lock of the {@link SegmentCache} guards it. */
final class CacheEntry {
    /** A reader that has not come back for so long has gone. */
    static final long IDLE_MS = 3 * Retries.INTERVAL_MS;

    /** After this time in the cache, a segment may be evicted between two requests of its reader. */
    static final long TURN_MS = 10_000;

    final DetachedSegment segment;
    final long loadedMs;
    long usedMs;
    int readers;
    boolean wasRead;
    boolean isFinished; // whether its last reader needs nothing more of it

    CacheEntry(DetachedSegment segment, long nowMs) {
        this.segment = segment;
        this.loadedMs = nowMs;
        this.usedMs = nowMs;
    }

    void acquire(long nowMs) {
        readers++;
        wasRead = true;
        isFinished = false;
        usedMs = nowMs;
    }

    boolean isInUse() {
        return readers > 0 || segment.isBeingSent();
    }

    boolean isEvictable(long nowMs) {
        return (isFinished || nowMs - usedMs > IDLE_MS || nowMs - loadedMs > TURN_MS) && !isInUse();
    }
}
