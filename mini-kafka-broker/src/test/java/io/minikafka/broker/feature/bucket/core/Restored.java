package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What {@link Catalog} and {@link Download} make of a restore point, and its comparison with the model. */
final class Restored implements Download.Target {
    final Map<String, Topic> topics = new TreeMap<>();
    final Catalog catalog;
    private final SimWorld world;
    private final Map<PartitionId, Topic> byId = new HashMap<>();

    /** A restored partition. */
    static final class Topic {
        final SimPartition source;
        final List<SimBatch> batches = new ArrayList<>();
        long start;
        long end = -1;

        Topic local = this; // what a take-over downloads

        /** What the source had committed up to {@code end}. */
        List<SimBatch> lineage = List.of();

        Topic(SimPartition source) {
            this.source = source;
        }

        SimLog newLog() {
            SimLog log = SimLog.restored(lineage, local.batches, local.start);
            if (source.isTierable()) {
                log.forgetBeforeStart();
            }
            return log;
        }
    }

    private Restored(SimWorld world, Catalog catalog) {
        this.world = world;
        this.catalog = catalog;
    }

    /** Fails the simulation unless the restore point has a state of {@code writer}, in all partitions that it does not name as unsaved. */
    static Restored from(SimWorld world, Bucket bucket, Catalog catalog, SimCluster writer) {
        PointHead head = catalog.head();
        Restored restored = new Restored(world, catalog);
        for (String name : SimCluster.TOPICS) {
            Topic topic = new Topic(writer.everCreated.get(SimCluster.topicId(name, catalog.metadata())));
            if (!head.unsaved().containsKey(name)) {
                restored.topics.put(name, topic);
                restored.byId.put(topic.source.id, topic);
            }
        }
        new Download(bucket, Chain.of(catalog), SimWorld.DIRECT, restored).run(restored.byId.keySet());
        restored.topics.values().forEach(restored::checkRecords);
        if (head.isComplete()) {
            restored.checkTransactions();
            restored.checkGroup();
            restored.checkSchemas();
        }
        return restored;
    }

    /** Downloads the tiered topic again, as a take-over does. */
    void leaveOldRecordsIn(Bucket bucket) {
        if (SimCluster.isTiered(catalog.metadata())) {
            Topic whole = topics.get(SimCluster.ARCHIVE);
            Topic local = new Topic(whole.source);
            PartitionId id = whole.source.id;
            byId.put(id, local);
            new Download(bucket, Chain.of(catalog.withoutOldRecordsOf(Set.of(id.topicId()))), SimWorld.DIRECT, this)
                    .run(Set.of(id));
            check(
                    local.end == whole.end && local.batches.equals(endingAfter(local.start, whole.batches)),
                    () -> "a take-over gets " + local.batches + " of " + whole.batches);
            world.reachIf(local.start > whole.start, Situation.TAKE_OVER_WITHOUT_OLD_RECORDS);
            whole.local = local;
        }
    }

    private static List<SimBatch> endingAfter(long offset, List<SimBatch> batches) {
        return batches.stream().filter(batch -> batch.nextOffset > offset).toList();
    }

    @Override
    public void begin(PartitionId partition, long offset) {
        check(byId.get(partition).end < 0, () -> partition + " begins twice");
        byId.get(partition).end = offset;
    }

    @Override
    public void append(PartitionId partition, ByteBuffer batches) {
        Topic topic = byId.get(partition);
        for (RecordBatch batch : RecordBatches.in(batches)) {
            check(topic.end >= 0 && batch.baseOffset() >= topic.end, () -> "the offsets of " + partition + " go back");
            if (batch.recordCount() > 0) {
                topic.batches.add(world.recognize(batch));
            } else {
                world.reach(Situation.LAST_BATCH_COMPACTED_AWAY);
            }
            topic.end = batch.nextOffset();
        }
    }

    @Override
    public void finish(PartitionId partition, long startOffset) {
        byId.get(partition).start = startOffset;
    }

    private void checkRecords(Topic topic) {
        List<String> differences = new ArrayList<>();
        for (SimPartition.Era era : topic.source.eras) {
            if (era.untilMs >= catalog.head().timeMs()) {
                topic.lineage = List.copyOf(SimBatch.before(era.committed, topic.end));
                Optional<String> difference = difference(topic, era);
                if (difference.isEmpty()) {
                    return;
                }
                differences.add(difference.get());
            }
        }
        check(false, () -> topic.source.name + " " + differences + ": " + topic.batches + " of " + topic.lineage);
    }

    private Optional<String> difference(Topic topic, SimPartition.Era era) {
        if (era.mustNotBeSaved) {
            return Optional.of("was replaced by an empty log");
        }
        if (topic.end < era.endBefore(catalog.head().timeMs())) {
            return Optional.of("lacks committed records");
        }
        if (topic.end > era.endBefore(Long.MAX_VALUE)) {
            return Optional.of("has records that were not committed");
        }
        if (topic.start > era.start) {
            return Optional.of("lacks records within retention");
        }
        if (topic.source.isCompacted()) {
            boolean isSame = topic.lineage.containsAll(topic.batches)
                    && table(topic.batches).equals(table(topic.lineage));
            return isSame ? Optional.empty() : Optional.of("has revived or lost a key");
        }
        List<SimBatch> expected = topic.lineage.stream()
                .filter(batch -> batch.nextOffset > topic.start && topic.start < topic.end)
                .toList();
        return expected.equals(topic.batches) ? Optional.empty() : Optional.of("has other records");
    }

    private static Map<Integer, SimBatch> table(List<SimBatch> batches) {
        Map<Integer, SimBatch> table = new HashMap<>();
        for (SimBatch batch : batches) {
            SimBatch.Keyed keyed = (SimBatch.Keyed) batch.meaning;
            table.compute(keyed.key(), (key, old) -> keyed.isTombstone() ? null : batch);
        }
        return table;
    }

    private void checkTransactions() {
        Set<Integer> decided = new HashSet<>();
        all(SimCluster.DECISIONS, SimBatch.Decision.class).forEach(decision -> {
            decided.add(decision.transaction());
            decision.ends()
                    .forEach((name, end) -> check(topics.get(name).end >= end, () -> "a decision lacks its records"));
        });
        topics.forEach((name, topic) -> {
            all(name, SimBatch.Marker.class)
                    .forEach(marker -> check(
                            topic.source.isTierable() || decided.contains(marker.transaction()),
                            () -> "a marker lacks its decision"));
            // A remote segment keeps the outcome of a transaction whose marker an unclean election has lost.
            boolean mayLackMarker = topic.source.isTierable() && world.reached.contains(Situation.UNCLEAN_ELECTION);
            check(
                    mayLackMarker
                            || catalog.partition(topic.source.id).range().segmentEnd()
                                    <= SimBatch.stableOffset(topic.lineage, topic.end),
                    () -> "a remote segment of " + name + " has an open transaction");
            for (int open : SimBatch.openTransactions(topic.lineage).keySet()) {
                world.reach(
                        decided.contains(open)
                                ? Situation.DECISION_WITHOUT_MARKER_RESTORED
                                : Situation.OPEN_TRANSACTION_RESTORED);
            }
        });
    }

    private void checkGroup() {
        Map<String, Long> positions = new TreeMap<>(Map.of(SimCluster.JOBS, 0L));
        all(SimCluster.OFFSETS, SimBatch.Commit.class)
                .forEach(commit -> positions.put(commit.topic(), commit.position()));
        positions.forEach((name, position) -> {
            check(position <= topics.get(name).end, () -> "the group is past the records of " + name);
            check(position >= topics.get(name).start, () -> "unread records of " + name + " are deleted");
        });
        world.reachIf(topics.get(SimCluster.JOBS).start > 0, Situation.CONSUMED_RECORDS_DELETED);
        world.reachIf(topics.get(SimCluster.CLICKS).start > 0, Situation.RETENTION_RESTORED);
        world.reachIf(
                !topics.get(SimCluster.SCRATCH).source.id.topicId().equals(SimCluster.SCRATCH),
                Situation.TOPIC_CREATED_AGAIN);
    }

    private void checkSchemas() {
        long schemas = topics.get(SimCluster.SCHEMAS).end;
        for (String name : topics.keySet()) {
            all(name, SimBatch.Data.class)
                    .forEach(data -> check(data.schema() < schemas, () -> "a record of " + name + " lacks its schema"));
        }
    }

    private <T> Stream<T> all(String name, Class<T> type) {
        return topics.get(name).batches.stream()
                .map(batch -> batch.meaning)
                .filter(type::isInstance)
                .map(type::cast);
    }

    private void check(boolean holds, Supplier<String> otherwise) {
        world.check(holds, () -> "in restore point " + catalog.head().number() + ", " + otherwise.get());
    }
}
