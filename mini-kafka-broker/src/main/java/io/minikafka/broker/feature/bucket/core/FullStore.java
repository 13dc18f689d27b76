package io.minikafka.broker.feature.bucket.core;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Frees a store that has no room for another round. The {@link Sweeper} cannot do that alone, because it needs a newer restore point.
 * This deletes the uploads of failed rounds at once, and the records that the brokers have deleted after the length of the history.
 * It needs all brokers, because those that it cannot reach may run a round of their own, or may have paused deletion.
 *
 * <p>Threads: that of the driver, between its rounds.
 */
public final class FullStore {
    private final Bucket bucket;
    private final Brokers brokers;
    private final LongSupplier history;
    private final InstantSource clock;
    private final RandomGenerator random;
    private Starts earlier; // null before the first call

    /**
     * Where the partitions began at one time.
     *
     * @param offsets lacks the partitions of deleted topics
     * @param unknown the partitions whose objects all stay, because no leader vouches for them
     */
    private record Starts(PointId newest, long timeMs, Map<PartitionId, Long> offsets, Set<PartitionId> unknown) {}

    public FullStore(
            Bucket bucket, Brokers brokers, LongSupplier history, InstantSource clock, RandomGenerator random) {
        this.bucket = bucket;
        this.brokers = brokers;
        this.history = history;
        this.clock = clock;
        this.random = random;
    }

    /** The clock by which the history expires. */
    public InstantSource clock() {
        return clock;
    }

    /**
     * Returns whether it has deleted objects of the history.
     *
     * @param catalog the state that the failed round has continued
     */
    public boolean free(Catalog catalog) {
        Brokers.View view = brokers.view(0);
        if (!view.hasAllBrokers()) {
            return false;
        }
        PointId newest = catalog.head().id();
        if (bucket.newestNumber() != newest.number() || (newest.number() > 0 && !bucket.has(newest))) {
            throw Failures.repeat("restore point " + newest.number() + " is no longer the newest");
        }
        Set<String> uploads = new HashSet<>();
        list(newest.number() + 1, newest.number() + 1, uploads::add);
        // A rebuilt catalog may have remote segments of lost restore points with higher numbers than its own.
        catalog.partitions()
                .forEach((id, saved) -> saved.segments().stream()
                        .filter(segment -> segment.round().number() > newest.number())
                        .forEach(segment -> uploads.remove(segment.object(id).key())));
        Starts now = noteStarts(catalog, view);
        deleteUnclaimed(uploads, view, now);
        if (earlier == null || !earlier.newest.equals(newest)) {
            earlier = now;
        }
        if (!hasExpired(now) || catalog.metadata().isEmpty()) {
            return false;
        }
        boolean hasDeleted = deleteExpired(catalog, now);
        earlier = now;
        return hasDeleted;
    }

    /** The history grows when deletion is paused, or when the restore of a topic begins. */
    private boolean hasExpired(Starts now) {
        return now.timeMs - earlier.timeMs >= history.getAsLong();
    }

    /** This also ends any other round, so a tag of the objects that were listed before is claimed now or never. */
    private Starts noteStarts(Catalog catalog, Brokers.View view) {
        if (!catalog.metadata().isEmpty()) {
            Round.askAll(
                    brokers,
                    view.running(),
                    Step.of(Step.Kind.FOLLOW, catalog.head().id()));
        }
        Round round = new Round(brokers, view, catalog, random.nextLong(), clock.millis());
        try {
            round.noteSnapshot();
        } finally {
            round.cancel();
        }
        Map<PartitionId, Long> offsets = new HashMap<>(round.startOffsets());
        Set<PartitionId> unknown = new HashSet<>(brokers.view(0).partitions().keySet());
        unknown.removeAll(offsets.keySet());
        unknown.forEach(id -> offsets.put(id, 0L));
        return new Starts(catalog.head().id(), clock.millis(), offsets, unknown);
    }

    /** A restore point can appear only if the brokers have claimed its tag. */
    private void deleteUnclaimed(Set<String> uploads, Brokers.View view, Starts now) {
        Set<String> claimed = Round.askAll(brokers, view.running(), Step.of(Step.Kind.TAGS, now.newest)).stream()
                .flatMap(result -> result.tags().stream())
                .map(tag -> new PointId(now.newest.number() + 1, tag).toString())
                .collect(Collectors.toSet());
        uploads.stream()
                .filter(key -> claimed.stream().noneMatch(key::contains))
                .forEach(key -> delete(key, now));
    }

    /** No restore point is within the history any more, so only the last ones have to stay restorable. */
    private boolean deleteExpired(Catalog catalog, Starts now) {
        Map<PartitionId, Long> starts = new HashMap<>(earlier.offsets);
        now.offsets.forEach((id, offset) -> starts.merge(id, offset, Math::min));
        KeySet.Builder keys = new KeySet.Builder();
        for (PointHead kept : lastPoints(now.newest.number())) {
            addNeeded(kept.id().equals(now.newest) ? catalog : Catalog.load(bucket, kept, Runnable::run), starts, keys);
        }
        KeySet needed = keys.build();
        AtomicBoolean hasDeleted = new AtomicBoolean();
        list(0, now.newest.number(), key -> {
            if (!needed.contains(key) && hasExpired(now) && delete(key, now)) {
                hasDeleted.set(true);
            }
        });
        return hasDeleted.get();
    }

    /** Returns the newest restore point, the newest that is no backlog, and the newest complete one. */
    private List<PointHead> lastPoints(long newest) {
        Timeline timeline = new Timeline(bucket, newest);
        PointHead last = timeline.stateOf(newest)
                .orElseThrow(() -> Failures.repeat("restore point " + newest + " cannot be read"));
        List<PointHead> kept = new ArrayList<>(List.of(last));
        for (long number = last.number() - 1; !last.isComplete() && number >= timeline.oldest(); number--) {
            Optional<PointHead> state = timeline.stateOf(number).filter(head -> !head.isBacklog());
            if (state.isPresent() && (last.isBacklog() || state.get().isComplete())) {
                last = state.get();
                kept.add(last);
            }
        }
        return kept;
    }

    private void addNeeded(Catalog catalog, Map<PartitionId, Long> starts, KeySet.Builder keys) {
        NeededObjects objects = new NeededObjects(catalog, starts);
        objects.segments().forEachRemaining(needed -> keys.add(needed.object().key()));
        objects.tails(Chain.of(catalog).points(bucket, Runnable::run))
                .forEachRemaining(needed -> keys.add(needed.object().key()));
        for (PartitionId id : starts.keySet()) {
            catalog.partition(id)
                    .staged()
                    .forEach(segment -> keys.add(segment.object(id).key()));
        }
    }

    private void list(long fromRound, long toRound, Consumer<String> keys) {
        ObjLongConsumer<String> objects = (key, bytes) -> keys.accept(key);
        TailListing.between(bucket, fromRound, toRound, objects);
        bucket.listSizes(ObjectKeys.SEGMENTS, TailListing.ofRounds(fromRound, toRound, objects));
    }

    /** Returns false if the object has to stay. It looks for a take-over each time, because the store has no room for a notice. */
    private boolean delete(String key, Starts now) {
        if (now.unknown.stream().anyMatch(id -> key.startsWith(ObjectKeys.SEGMENTS + id + "/"))) {
            return false;
        }
        if (bucket.contains(ObjectKeys.point(now.newest.number() + 1))) {
            throw Failures.repeat("restore point " + (now.newest.number() + 1) + " has appeared");
        }
        bucket.delete(key);
        return true;
    }
}
