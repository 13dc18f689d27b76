package io.minikafka.it.ledger;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the application of a consumer group has processed, and what its owner has chosen to skip. */
final class Group {
    final String name;

    private final Set<Entry> processed = new HashSet<>();
    private final Map<Partition, Long> skippedBefore = new HashMap<>();
    private final Set<Partition> used = new HashSet<>();
    private final Map<Topic, Integer> partitionsAtFirstCommit = new HashMap<>();
    private Map<Partition, Long> committed = Map.of();

    Group(String name) {
        this.name = name;
    }

    void process(Entry entry) {
        processed.add(entry);
    }

    boolean isDoneWith(Entry entry) {
        return processed.contains(entry) || entry.offset < skippedBefore.getOrDefault(entry.partition, 0L);
    }

    List<Entry> unread(Topic topic) {
        return topic.readable().stream().filter(entry -> !isDoneWith(entry)).toList();
    }

    boolean hasPositionIn(Topic topic) {
        return partitionsAtFirstCommit.containsKey(topic);
    }

    /** Returns the offset below which a consumer that begins to read the partition must receive nothing. */
    long begin(Partition partition, boolean fromLatest) {
        boolean resumes = !used.add(partition) && committed.containsKey(partition);
        boolean wasAdded = partition.number >= partitionsAtFirstCommit.getOrDefault(partition.topic, Integer.MAX_VALUE);
        boolean isNew = !resumes && !wasAdded;
        if (fromLatest && (isNew || mayBeOutOfRange(partition))) {
            skippedBefore.merge(partition, partition.end, Math::max);
        }
        return fromLatest && isNew ? partition.stableEnd : 0;
    }

    /** Then {@code auto.offset.reset} applies again, as in Kafka. */
    private boolean mayBeOutOfRange(Partition partition) {
        long position = committed.getOrDefault(partition, partition.start);
        return position < partition.start
                || partition.readable().stream().anyMatch(entry -> entry.offset >= position && entry.excuse != null);
    }

    void reset(Partition partition, long offset) {
        used.add(partition);
        processed.removeIf(entry -> entry.partition.equals(partition));
        skippedBefore.put(partition, offset);
    }

    void leave(Topic topic) {
        topic.partitions.forEach(partition -> reset(partition, 0));
        topic.partitions.forEach(used::remove);
        partitionsAtFirstCommit.remove(topic);
    }

    /** Takes the offsets that the broker reports, which must not have passed a record that the application still needs. */
    void see(Map<Partition, Long> offsets) {
        committed = offsets;
        offsets.forEach((partition, offset) -> {
            partitionsAtFirstCommit.putIfAbsent(partition.topic, partition.topic.partitions.size());
            for (Entry entry : partition.readable()) {
                Violation.unless(
                        entry.offset >= offset || isDoneWith(entry),
                        "a group has passed a record that it has not processed",
                        name + ", " + entry);
            }
        });
    }
}
