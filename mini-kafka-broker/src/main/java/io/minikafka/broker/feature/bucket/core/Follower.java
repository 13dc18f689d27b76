package io.minikafka.broker.feature.bucket.core;

import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The catalog of one broker. It follows only the restore points that the driver names, so it never applies a foreign one.
 *
 * <p>Threads: any. The driver and the participant write in turns; if they overlap, the next step of a round corrects the result.
 */
public final class Follower {
    private final Bucket bucket;
    private final Executor downloads;
    private volatile Catalog catalog; // null until it is loaded

    public Follower(Bucket bucket, Executor downloads) {
        this.bucket = bucket;
        this.downloads = downloads;
    }

    /** Returns empty until the first round has reached this broker. */
    public Optional<Catalog> catalog() {
        return Optional.ofNullable(catalog);
    }

    public Catalog catalogOrEmpty() {
        return catalog().orElse(Catalog.EMPTY);
    }

    /** See {@link SavedPartition#compactionLimit}. Nothing may be compacted before the catalog is loaded. */
    public long compactionLimit(PartitionId partition) {
        Catalog now = catalog;
        return now == null ? 0 : now.partition(partition).compactionLimit();
    }

    Catalog follow(PointId newest) {
        Catalog known = catalog;
        if (newest.equals(PointId.NONE)) {
            return set(Catalog.EMPTY);
        }
        if (known != null
                && known.head().id().equals(newest)
                && !known.metadata().isEmpty()) {
            return known;
        }
        RestorePoint point = bucket.point(newest.number());
        if (!point.head().id().equals(newest)) {
            throw Failures.damaged(
                    bucket.name(ObjectKeys.point(newest.number())) + " is not the expected restore point");
        }
        return known != null && known.isFollowedBy(point.head()) ? set(known.with(point)) : load(point.head());
    }

    Catalog load(PointHead newest) {
        return set(Catalog.load(bucket, newest, downloads));
    }

    Catalog set(Catalog next) {
        catalog = next;
        return next;
    }
}
