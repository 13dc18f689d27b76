package io.minikafka.broker.feature.bucket.core;

import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a chain of restore points adds up to, without the tail ranges, which only a restore reads. Immutable.
 *
 * @param head of the last restore point
 * @param metadata as JSON; empty before the first restore point
 * @param partitions those that have ever had records
 * @param tailObjects those of the chain
 * @param firstSinceFullMs the time of the first restore point after the last full one; empty if there is none
 * @param mustBeFull whether the next restore point cannot build on this state
 */
public record Catalog(
        PointHead head,
        String metadata,
        Map<PartitionId, SavedPartition> partitions,
        List<StoredObject> tailObjects,
        OptionalLong firstSinceFullMs,
        boolean mustBeFull) {

    public static final Catalog EMPTY = emptyAfter(PointId.NONE);

    private static final int BYTES_OF_SEGMENT = 100;

    /** Returns the state from which a new chain begins, if the bucket has lost objects of the chain that ends with {@code last}. */
    static Catalog emptyAfter(PointId last) {
        return new Catalog(
                new PointHead(last, 0, 0, 0, 0, false, Map.of()), "", Map.of(), List.of(), OptionalLong.empty(), true);
    }

    /** Reads the chain that ends with {@code last}. The executor downloads a few restore points ahead. */
    public static Catalog load(Bucket bucket, PointHead last, Executor downloads) {
        if (last.isTakeOver()) {
            Catalog restored = load(bucket, bucket.outline(last.restores()).head(), downloads);
            return new Catalog(
                    last, restored.metadata, restored.partitions, restored.tailObjects, OptionalLong.empty(), true);
        }
        Catalog catalog = EMPTY;
        for (Iterator<RestorePoint> chain = new Prefetch<>(numbersOfChain(last), bucket::point, downloads);
                chain.hasNext(); ) {
            RestorePoint point = chain.next();
            if (!catalog.isFollowedBy(point.head())) {
                throw Failures.damaged(
                        bucket.name(ObjectKeys.point(point.head().number())) + " does not follow its predecessor");
            }
            catalog = catalog.with(point);
        }
        if (!catalog.head.id().equals(last.id())) {
            throw Failures.damaged(bucket.name(ObjectKeys.point(last.number())) + " was replaced");
        }
        return catalog;
    }

    private static Iterator<Long> numbersOfChain(PointHead last) {
        return LongStream.rangeClosed(last.full(), last.number()).iterator();
    }

    /** Whether {@link #with} can take that restore point. */
    boolean isFollowedBy(PointHead next) {
        return next.isFull()
                || (!mustBeFull
                        && !next.isTakeOver()
                        && next.number() == head.number() + 1
                        && next.previousTag() == head.id().tag());
    }

    Catalog with(RestorePoint point) {
        PointHead next = point.head();
        Map<PartitionId, SavedPartition> changed = new HashMap<>(next.isFull() ? Map.of() : partitions);
        point.removed().forEach(changed::remove);
        for (PartitionChange change : point.changes()) {
            changed.put(change.id(), change.applyTo(changed.getOrDefault(change.id(), SavedPartition.EMPTY)));
        }
        return new Catalog(
                next,
                point.isRebuilt() ? "" : point.metadata().orElse(metadata),
                Collections.unmodifiableMap(changed),
                Stream.concat(next.isFull() ? Stream.empty() : tailObjects.stream(), point.tailObjects().stream())
                        .toList(),
                next.isFull() ? OptionalLong.empty() : OptionalLong.of(firstSinceFullMs.orElse(next.timeMs())),
                point.isRebuilt());
    }

    public SavedPartition partition(PartitionId id) {
        return partitions.getOrDefault(id, SavedPartition.EMPTY);
    }

    public SavedRange range(PartitionId id) {
        return partition(id).range();
    }

    /** What its list of objects takes in the heap. */
    public long heapBytes() {
        long segments = partitions.values().stream()
                .mapToLong(saved -> saved.segments().size() + saved.staged().size())
                .sum();
        return segments * BYTES_OF_SEGMENT;
    }

    /** Whether it stands for a chain that cannot be read. The bucket may then have records of any partition. */
    public boolean isUnreadable() {
        return metadata.isEmpty() && head.number() > 0;
    }

    /** The partitions of which the bucket may have the only copy of some records. */
    Set<PartitionId> tieredPartitions() {
        return partitions.keySet().stream()
                .filter(id -> partition(id).hasTieredRecordsFrom(0))
                .collect(Collectors.toSet());
    }

    /** Returns the catalog without the other partitions. */
    public Catalog only(List<PartitionId> wanted) {
        Map<PartitionId, SavedPartition> kept = wanted.stream().collect(Collectors.toMap(id -> id, this::partition));
        return new Catalog(head, metadata, kept, tailObjects, firstSinceFullMs, mustBeFull);
    }

    /** Returns what a restore has to download if the old records of these topics stay in the bucket. */
    public Catalog withoutOldRecordsOf(Set<String> topicIds) {
        Map<PartitionId, SavedPartition> local = new HashMap<>(partitions);
        local.replaceAll((id, saved) -> topicIds.contains(id.topicId()) ? saved.localPart() : saved);
        return new Catalog(head, metadata, local, tailObjects, firstSinceFullMs, mustBeFull);
    }
}
