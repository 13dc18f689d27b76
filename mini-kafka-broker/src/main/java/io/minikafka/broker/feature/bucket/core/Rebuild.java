package io.minikafka.broker.feature.bucket.core;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the remote segments of tiered partitions although restore points are lost. It applies the remaining ones since the last readable
 * full one. In the place of a lost one, it downloads the remote segments whose keys have its number.
 *
 * <p>Threads: that of the driver.
 */
final class Rebuild {
    private final Bucket bucket;
    private final InstantSource clock;
    /** Kept after a failure of the store, so that the next attempt does not download them again. */
    private final Map<String, RemoteSegment> described = new HashMap<>();

    /**
     * What a rebuild has found.
     *
     * @param partitions those that have remote segments
     * @param uncertain the partitions whose start and end no restore point after the lost ones states
     */
    record Result(Map<PartitionId, SavedPartition> partitions, List<PartitionId> uncertain) {}

    /** What remains of a chain. */
    private static final class Remains {
        final Map<PartitionId, NavigableMap<Long, PartitionChange>> changes = new HashMap<>();
        final NavigableSet<Long> lost = new TreeSet<>();
        final Map<Long, Long> tags = new HashMap<>(); // by number, as the successors have them
        long unknownBefore; // 0 if the chain begins with a full restore point

        boolean mayLackLastChange(PartitionId id) {
            return !lost.isEmpty() && changes.get(id).higherKey(lost.last()) == null;
        }

        boolean isLost(PointId round) {
            return (round.number() < unknownBefore || lost.contains(round.number()))
                    && tags.getOrDefault(round.number(), round.tag()) == round.tag();
        }
    }

    Rebuild(Bucket bucket, InstantSource clock) {
        this.bucket = bucket;
        this.clock = clock;
    }

    Result of(PointHead newest, Set<PartitionId> tiered) {
        Map<PartitionId, SavedPartition> rebuilt = new TreeMap<>();
        if (tiered.isEmpty()) {
            return new Result(rebuilt, List.of());
        }
        Remains remains = read(newest, tiered);
        tiered.forEach(id -> partition(id, remains, newest).ifPresent(saved -> rebuilt.put(id, saved)));
        return new Result(
                rebuilt, tiered.stream().filter(remains::mayLackLastChange).toList());
    }

    /** The result is no longer needed. */
    void forget() {
        described.clear();
    }

    private Remains read(PointHead newest, Set<PartitionId> tiered) {
        Remains remains = new Remains();
        tiered.forEach(id -> remains.changes.put(id, new TreeMap<>()));
        long oldest = bucket.numbers().firstFrom(1).orElse(1);
        long number = newest.number();
        while (number >= oldest) {
            Optional<RestorePoint> point = intact(number, remains);
            if (point.isEmpty()) {
                remains.lost.add(number--);
                continue;
            }
            PointHead head = point.get().head();
            point.get().changes().stream()
                    .filter(change -> tiered.contains(change.id()))
                    .forEach(change -> remains.changes.get(change.id()).put(head.number(), change));
            if (head.isFull()) {
                return remains;
            }
            remains.tags.put(number - 1, head.previousTag());
            number = head.isTakeOver() ? head.restores() : number - 1;
        }
        remains.lost.add(number);
        remains.unknownBefore = number;
        return remains;
    }

    private Optional<RestorePoint> intact(long number, Remains remains) {
        return Failures.unlessDamaged(() -> bucket.findPoint(number)
                .filter(point -> !remains.tags.containsKey(number)
                        || remains.tags.get(number) == point.head().id().tag()));
    }

    private Optional<SavedPartition> partition(PartitionId id, Remains remains, PointHead newest) {
        NavigableMap<Long, PartitionChange> changes = remains.changes.get(id);
        // Restore points after the newest one may be lost too. What was uploaded before a take-over belongs to another
        // history.
        long lastKnown = newest.isTakeOver() ? newest.number() : changes.isEmpty() ? newest.full() : changes.lastKey();
        Queue<UnnamedSegment> unnamed = new PriorityQueue<>(UnnamedSegment.ORDER);
        bucket.listSizes(
                ObjectKeys.SEGMENTS + id + "/",
                (key, bytes) -> UnnamedSegment.of(key, bytes)
                        .filter(one ->
                                remains.isLost(one.round()) || one.round().number() > lastKnown)
                        .ifPresent(unnamed::add));

        RebuiltPartition partition = new RebuiltPartition();
        long from = 0;
        for (Map.Entry<Long, PartitionChange> change : changes.entrySet()) {
            bridge(partition, remains, unnamed, from, change.getKey());
            partition.apply(change.getValue());
            from = change.getKey();
        }
        bridge(partition, remains, unnamed, from, Long.MAX_VALUE);
        return partition.finish(clock.millis());
    }

    /** Stands in for the restore points between these numbers. An object of a round that is not known to be lost may only append. */
    private void bridge(
            RebuiltPartition partition, Remains remains, Queue<UnnamedSegment> unnamed, long from, long upTo) {
        if (!remains.lost.subSet(from, upTo).isEmpty()) {
            partition.doubt();
        }
        long knownEnd = partition.endOffset();
        while (!unnamed.isEmpty() && unnamed.element().round().number() < upTo) {
            UnnamedSegment next = unnamed.remove();
            if (remains.isLost(next.round()) || next.firstOffset() >= knownEnd) {
                describe(next).ifPresent(partition::adopt);
            }
        }
    }

    private Optional<RemoteSegment> describe(UnnamedSegment segment) {
        return Optional.ofNullable(described.computeIfAbsent(
                segment.key(), key -> segment.describe(bucket, clock.millis()).orElse(null)));
    }
}
