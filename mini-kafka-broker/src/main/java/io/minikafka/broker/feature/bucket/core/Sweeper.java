package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Deletes what no restore point within the history needs.
 *
 * <p>The <em>boundary</em> is the newest complete, full restore point that is older than the history. The sweep deletes the restore points
 * before it, oldest first, and then the objects of earlier rounds that no remaining full restore point names.
 *
 * <p>Threads: one at a time, beside the rounds.
 */
public final class Sweeper {
    private final Bucket bucket;
    private final OwnerFile owner;
    private final History history;
    private long tailsSweptBefore;
    private long listsAllTailsAt; // the number of a boundary

    /**
     * What a sweep has found.
     *
     * @param restorableFromMs the time of the oldest full restore point that is left
     * @param nextDueMs when the next of the existing full restore points becomes the boundary
     * @param losses the objects of the catalog that are missing or have another size
     */
    public record Result(OptionalLong restorableFromMs, OptionalLong nextDueMs, Losses losses) {}

    public Sweeper(Bucket bucket, OwnerFile owner) {
        this.bucket = bucket;
        this.owner = owner;
        this.history = new History(bucket);
    }

    /** Sweeps the bucket. {@code catalog} is that of a restore point which this broker has written or continued. */
    public Result sweep(Catalog catalog, long nowMs, long historyMs) {
        Optional<PointHead> boundary =
                history.readBackTo(catalog.head(), head -> head.isComplete() && nowMs - head.timeMs() >= historyMs);
        PointId firstKept = boundary.map(PointHead::id).orElse(PointId.NONE);
        if (boundary.isPresent()) {
            requireOwn();
            deletePointsBefore(firstKept.number());
            sweepTails(firstKept, catalog.head().number());
        }
        Losses losses = sweepSegments(catalog, history.namedSegments(), firstKept);
        List<PointHead> heads = history.fullPoints();
        return new Result(
                heads.stream()
                        .filter(PointHead::isComplete)
                        .mapToLong(PointHead::timeMs)
                        .min(),
                heads.stream()
                        .filter(PointHead::isComplete)
                        .mapToLong(head -> head.timeMs() + historyMs)
                        .filter(dueMs -> dueMs > nowMs)
                        .min(),
                losses);
    }

    /** A take-over looks for the notice after it has fenced this broker, so at least one of the two notices the other. */
    private void deletePointsBefore(long firstKept) {
        boolean isAnnounced = false;
        for (long number : bucket.numbers().between(1, firstKept - 1)) {
            if (!isAnnounced) {
                isAnnounced = announce(firstKept);
                requireOwn();
            }
            bucket.delete(ObjectKeys.point(number));
        }
    }

    /** Returns false if the store has no room for the notice. It then has none for the restore point of a take-over either. */
    private boolean announce(long firstKept) {
        try {
            bucket.announceSweep(firstKept);
            return true;
        } catch (BrokerException e) {
            if (Failures.isFull(e)) {
                return false;
            }
            throw e;
        }
    }

    /** Lists the rounds since the last boundary. Once in the length of the history it lists all, because an upload may land late. */
    private void sweepTails(PointId firstKept, long newest) {
        boolean listsAll = firstKept.number() >= listsAllTailsAt || firstKept.number() < tailsSweptBefore;
        TailListing.between(
                bucket,
                listsAll ? 0 : tailsSweptBefore,
                firstKept.number(),
                (key, bytes) -> deleteIfBefore(key, firstKept));
        tailsSweptBefore = firstKept.number();
        listsAllTailsAt = listsAll ? newest : listsAllTailsAt;
    }

    private void requireOwn() {
        PointHead newest = bucket.outline(bucket.newestNumber()).head();
        if (!owner.tags().contains(newest.id().tag())) {
            throw Failures.repeat("another driver has written restore point " + newest.number());
        }
    }

    private Losses sweepSegments(Catalog catalog, KeySet named, PointId firstKept) {
        return Losses.listed(bucket, catalog, key -> {
            if (!named.contains(key)) {
                deleteIfBefore(key, firstKept);
            }
        });
    }

    /** Failed attempts at the number of the boundary count too, because an idle cluster never has a later boundary. */
    private void deleteIfBefore(String key, PointId firstKept) {
        long round = ObjectKeys.roundOfData(key).orElse(Long.MAX_VALUE);
        if (round < firstKept.number() || (round == firstKept.number() && !key.contains(firstKept.toString()))) {
            bucket.delete(key);
        }
    }
}
