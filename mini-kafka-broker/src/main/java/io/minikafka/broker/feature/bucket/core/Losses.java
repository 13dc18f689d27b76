package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Objects of a catalog that are missing or damaged.
 *
 * @param chain describes such a restore point or tail object
 */
public record Losses(List<Segment> segments, Optional<String> chain) {
    static final Losses NONE = new Losses(List.of(), Optional.empty());

    /** A remote segment that cannot be read. {@code cause} names its object. */
    public record Segment(PartitionId partition, RemoteSegment remote, String cause) {
        StoredObject object() {
            return remote.object(partition);
        }

        boolean isIn(Catalog catalog) {
            SavedPartition saved = catalog.partition(partition);
            int index = saved.indexAfter(remote.firstOffset());
            return saved.staged().contains(remote)
                    || (index < saved.segments().size()
                            && saved.segments().get(index).object(partition).equals(object()));
        }
    }

    /** Compares a catalog with the keys and sizes in a listing. Of each partition, the result has only the last lost remote segment. */
    public static Losses listed(Bucket bucket, Catalog catalog) {
        return listed(bucket, catalog, key -> {});
    }

    /** @param keys gets the key of each listed remote segment, and may delete it */
    static Losses listed(Bucket bucket, Catalog catalog, Consumer<String> keys) {
        Inventory inventory = Inventory.of(bucket, catalog.head(), keys);
        List<Segment> segments = new ArrayList<>();
        catalog.partitions()
                .forEach((id, saved) -> Stream.concat(saved.segments().stream(), saved.staged().stream())
                        .flatMap(remote ->
                                inventory
                                        .damageOf(remote.object(id))
                                        .map(cause -> new Segment(id, remote, cause))
                                        .stream())
                        .reduce((earlier, later) -> later)
                        .ifPresent(segments::add));
        if (catalog.mustBeFull()) {
            return new Losses(segments, Optional.empty());
        }
        Optional<String> tail = catalog.tailObjects().stream()
                .flatMap(object -> inventory.damageOf(object).stream())
                .findFirst();
        return new Losses(segments, tail.or(() -> lostPoint(bucket, catalog.head())));
    }

    /** Nothing records the size of a restore point, so a listing can only find an empty one. */
    private static Optional<String> lostPoint(Bucket bucket, PointHead head) {
        Map<String, Long> sizes = new HashMap<>();
        bucket.listWhile(ObjectKeys.POINTS, ObjectKeys.point(head.full() - 1), page -> {
            page.objects().forEach(object -> sizes.put(object.key(), object.bytes()));
            return !sizes.containsKey(ObjectKeys.point(head.number()));
        });
        return LongStream.rangeClosed(head.full(), head.number())
                .mapToObj(ObjectKeys::point)
                .filter(key -> sizes.getOrDefault(key, 0L) == 0)
                .findFirst()
                .map(key -> bucket.name(key) + (sizes.containsKey(key) ? " is empty" : " is missing"));
    }

    public boolean isEmpty() {
        return segments.isEmpty() && chain.isEmpty();
    }
}
