package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.overload.Charged;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** The objects of the bucket, as each broker lists them. */
public final class ChargedCatalog {

    private static final int PARTITIONS = 100;
    private static final int SEGMENTS = 200;

    private ChargedCatalog() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(Named.of("a remote segment", ChargedCatalog::segments));
    }

    private static Charged segments() {
        Map<PartitionId, SavedPartition> partitions = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            List<RemoteSegment> segments = LongStream.range(0, SEGMENTS)
                    .mapToObj(offset ->
                            new RemoteSegment(offset, offset + 1, 0, 1, 1, 100, new PointId(offset, 7), 100, 0))
                    .toList();
            partitions.put(new PartitionId("topic", i), new SavedPartition(SavedRange.EMPTY, segments, List.of()));
        }
        Catalog catalog = new Catalog(Catalog.EMPTY.head(), "", partitions, List.of(), OptionalLong.empty(), false);
        return Charged.heldBy(catalog, PARTITIONS * SEGMENTS, Catalog::heapBytes);
    }
}
