package io.minikafka.it.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How far each {@code topics copy} has come, which its next run continues. */
final class Copies {
    private final Map<Place, Long> ends = new HashMap<>();

    private record Place(Partition source, Topic target, String condition) {}

    /** The records that the source has deleted since the last complete run. Compaction loses no key. */
    List<Entry> missed(Topic source, Topic target, String condition) {
        return source.entries().stream()
                .filter(entry -> !entry.isReadable() && entry.deletedFor != Reason.COMPACTION)
                .filter(entry -> entry.offset
                        >= ends.getOrDefault(new Place(entry.partition, target, condition), Long.MAX_VALUE))
                .toList();
    }

    void complete(Topic source, Topic target, String condition) {
        source.partitions.forEach(partition -> ends.put(new Place(partition, target, condition), partition.end));
    }
}
