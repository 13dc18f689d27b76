package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.common.error.BrokerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the beginning of an outage in {@code bucket.json}, so that neither a restart nor another driver makes the backup look fresh.
 *
 * <p>Threads: any. {@link #update} waits for the disk.
 */
final class UnsavedTime {
    private static final Logger LOG = LoggerFactory.getLogger(UnsavedTime.class);

    private final BucketFile file;
    private final Follower follower;
    private volatile long storedMs = -1; // written by update

    UnsavedTime(BucketFile file, Follower follower) {
        this.file = file;
        this.follower = follower;
    }

    /**
     * For a driver that has not saved yet: since when changes may be unsaved. The age of the newest restore point counts only during a
     * failure, because an idle cluster has an old one too.
     */
    long sinceMs(long drivingSinceMs, boolean isFailing) {
        long knownMs = Math.max(storedMs, followedMs());
        return knownMs > 0 && (isFailing || knownMs == storedMs) ? Math.min(knownMs, drivingSinceMs) : drivingSinceMs;
    }

    /** Each time is -1 if there is none. */
    void update(long lateSinceMs, long savedUpToMs) {
        try {
            long before = file.unsavedSinceMs();
            storedMs = before < 0 || Math.max(savedUpToMs, followedMs()) > before ? lateSinceMs : before;
            if (storedMs != before) {
                file.storeUnsavedSince(storedMs);
            }
        } catch (BrokerException e) { // the rounds report a file that cannot be used
            LOG.debug("The time since which changes are unsaved was not stored", e);
        }
    }

    private long followedMs() {
        return follower.catalog()
                .map(Catalog::head)
                .filter(PointHead::isComplete)
                .map(PointHead::timeMs)
                .orElse(-1L);
    }
}
