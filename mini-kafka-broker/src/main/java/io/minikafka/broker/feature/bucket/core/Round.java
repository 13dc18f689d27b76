package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.core.Step.Kind;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * One attempt to make a restore point: it takes all running brokers through the steps, and puts their results together.
 *
 * <p>The transaction coordinators are held while the snapshot offsets are noted. So each marker in the snapshot has its decision there,
 * and each decision has its records.
 *
 * <p>Threads: that of the driver.
 */
final class Round {
    private final Brokers brokers;
    private final Catalog catalog;
    private final PointId id;
    private final long timeMs;
    private final Brokers.View before;
    private final Map<String, String> unsaved = new TreeMap<>();
    private final Set<String> cutBack = new TreeSet<>();
    private final Set<String> unreadable = new TreeSet<>();
    private final Map<PartitionId, Long> startOffsets = new HashMap<>();
    private Brokers.View after; // null until the snapshot offsets are noted

    /** @param timeMs a time before the first step */
    Round(Brokers brokers, Brokers.View before, Catalog catalog, long tag, long timeMs) {
        this.brokers = brokers;
        this.before = before;
        this.catalog = catalog;
        this.id = new PointId(catalog.head().number() + 1, tag);
        this.timeMs = timeMs;
    }

    /** Takes a step on all of {@code running}, and throws the first failure after all have responded. */
    static List<StepResult> askAll(Brokers brokers, Set<Integer> running, Step step) {
        List<CompletableFuture<StepResult>> results =
                running.stream().map(broker -> brokers.ask(broker, step)).toList();
        return Failures.await(Futures.results(results));
    }

    private List<StepResult> take(Kind kind) {
        return askAll(brokers, before.running(), Step.of(kind, id));
    }

    /** Notes the snapshot offsets, and then the metadata. Returns the names of the partitions that have no snapshot offset. */
    Set<String> noteSnapshot() {
        take(Kind.HOLD);
        take(Kind.NOTE_OFFSETS);
        take(Kind.NOTE_RECORDS);
        List<StepResult> noted = take(Kind.RELEASE);
        after = brokers.view(
                noted.stream().mapToLong(StepResult::metadataVersion).max().orElse(0));
        if (!before.running().containsAll(after.running())) {
            throw Failures.repeat("a broker has joined during the round");
        }
        Set<PartitionId> withOffsets = new HashSet<>();
        for (StepResult result : noted) {
            result.leaderEpochs().forEach(this::requireSameLeader);
            withOffsets.addAll(result.leaderEpochs().keySet());
            startOffsets.putAll(result.startOffsets());
            unreadable.addAll(result.unreadable());
            addUnsaved(result);
        }
        requireNoTopicCreatedAgain();
        // A partition that is newer than the round, and that its first leader has not noted, had no records yet.
        after.partitions().forEach((partition, assignment) -> {
            boolean isNew = !before.partitions().containsKey(partition)
                    && assignment.leaderEpoch().orElse(0) == 0;
            if (!withOffsets.contains(partition) && !isNew) {
                unsaved.putIfAbsent(assignment.name(), "it has no leader");
            }
        });
        return Set.copyOf(unsaved.keySet());
    }

    /** Groups commit offsets by topic name, so the noted ones may belong to the deleted topic. */
    private void requireNoTopicCreatedAgain() {
        Set<String> deleted = before.partitions().entrySet().stream()
                .filter(old -> !after.partitions().containsKey(old.getKey()))
                .map(old -> old.getValue().name())
                .collect(Collectors.toSet());
        for (Brokers.Assignment now : after.partitions().values()) {
            if (deleted.contains(now.name())) {
                throw Failures.repeat(now.name() + " was deleted and created again");
            }
        }
    }

    /** The leader must not have changed since before the hold, because another one may not have been held. */
    private void requireSameLeader(PartitionId partition, int notedEpoch) {
        for (Brokers.View view : List.of(before, after)) {
            Brokers.Assignment then = view.partitions().get(partition);
            if (then != null && then.leaderEpoch().orElse(notedEpoch) != notedEpoch) {
                throw Failures.repeat(then.name() + " has a new leader");
            }
        }
    }

    private void addUnsaved(StepResult result) {
        result.unsaved().forEach((partition, why) -> nameOf(partition).ifPresent(name -> unsaved.put(name, why)));
    }

    private Optional<String> nameOf(PartitionId partition) {
        return Optional.ofNullable(after.partitions().get(partition)).map(Brokers.Assignment::name);
    }

    /**
     * Has the leaders upload, and returns the restore point, or empty if nothing has changed.
     *
     * @param isFullDue whether to try a full restore point. It becomes one only if it is complete, because a partition that keeps an
     *     earlier state needs its earlier tail objects
     */
    Optional<RestorePoint> upload(boolean isFullDue, Set<PartitionId> resave, Set<String> damaged) {
        requireNothingForgotten();
        boolean triesFull = catalog.mustBeFull() || (isFullDue && unsaved.isEmpty());
        List<PartitionChange> changes = new ArrayList<>();
        List<StoredObject> tailObjects = new ArrayList<>();
        for (StepResult result :
                askAll(brokers, before.running(), new Step(Kind.UPLOAD, id, triesFull, resave, damaged))) {
            result.changes().stream()
                    .filter(change -> after.partitions().containsKey(change.id()))
                    .forEach(changes::add);
            tailObjects.addAll(result.tailObjects());
            result.cutBack().forEach(partition -> nameOf(partition).ifPresent(cutBack::add));
            addUnsaved(result);
        }
        RestorePoint point = incremental(changes, tailObjects);
        if (catalog.mustBeFull() || (triesFull && point.head().isComplete())) {
            return Optional.of(full(point));
        }
        boolean isSame = changes.isEmpty()
                && point.metadata().isEmpty()
                && point.head().isBacklog() == catalog.head().isBacklog()
                && unsaved.equals(catalog.head().unsaved());
        return isSame ? Optional.empty() : Optional.of(point);
    }

    /** A restore point that has to be full would show an unsaved partition without its records, and an empty replica could then lead. */
    private void requireNothingForgotten() {
        if (!catalog.mustBeFull()) {
            return;
        }
        after.partitions().forEach((partition, assignment) -> {
            SavedRange saved = catalog.range(partition);
            if (unsaved.containsKey(assignment.name())
                    && (catalog.isUnreadable() || saved.endOffset() > saved.segmentEnd())) {
                throw waitsFor(assignment.name());
            }
        });
    }

    private BrokerException waitsFor(String partition) {
        return Failures.lasting(
                "the next restore point has to be full, so it waits for " + partition + ": " + unsaved.get(partition));
    }

    private RestorePoint incremental(List<PartitionChange> changes, List<StoredObject> tailObjects) {
        boolean isBacklog = changes.stream().anyMatch(change -> change.range().isBehind()) || isStillBehind(changes);
        return new RestorePoint(
                new PointHead(
                        id, catalog.head().id().tag(), timeMs, catalog.head().full(), 0, isBacklog, unsaved),
                Optional.of(after.metadata()).filter(metadata -> !metadata.equals(catalog.metadata())),
                changes,
                catalog.partitions().keySet().stream()
                        .filter(partition -> !after.partitions().containsKey(partition))
                        .toList(),
                tailObjects);
    }

    /** A partition that was behind and has made no progress is not among the changes. Without a leader, it is named as unsaved. */
    private boolean isStillBehind(List<PartitionChange> changes) {
        Set<PartitionId> changed = changes.stream().map(PartitionChange::id).collect(Collectors.toSet());
        return catalog.partitions().entrySet().stream()
                .filter(saved -> saved.getValue().range().isBehind() && !changed.contains(saved.getKey()))
                .anyMatch(saved -> nameOf(saved.getKey())
                        .filter(name -> !unsaved.containsKey(name))
                        .isPresent());
    }

    private RestorePoint full(RestorePoint incremental) {
        Map<PartitionId, List<TailRange>> tails =
                incremental.changes().stream().collect(Collectors.toMap(PartitionChange::id, PartitionChange::tails));
        List<PartitionChange> all = new ArrayList<>();
        new TreeMap<>(catalog.with(incremental).partitions()).forEach((partition, saved) -> {
            List<TailRange> own = tails.getOrDefault(partition, List.of());
            SavedPartition standalone = own.isEmpty() ? saved.withoutTails(id.number()) : saved;
            if (standalone.range().endOffset() < saved.range().endOffset()
                    && unsaved.containsKey(describe(partition))) {
                throw waitsFor(describe(partition)); // only the upload has found that it cannot be saved
            }
            all.add(PartitionChange.between(partition, SavedPartition.EMPTY, standalone, own));
        });
        PointHead head = incremental.head();
        return new RestorePoint(
                new PointHead(id, head.previousTag(), timeMs, id.number(), 0, head.isBacklog(), unsaved),
                Optional.of(after.metadata()),
                all,
                List.of(),
                incremental.tailObjects());
    }

    /** Has each broker store the tag. Only then may the restore point be written. */
    void claim() {
        take(Kind.CLAIM);
    }

    /** Does not wait, because a broker that has failed may not respond. */
    @SuppressWarnings("FutureReturnValueIgnored") // a broker that misses it ends the round by itself
    void cancel() {
        before.running().forEach(broker -> brokers.ask(broker, Step.of(Kind.CANCEL, id)));
    }

    /** The names of the partitions whose log lacks records that the bucket had. */
    Set<String> cutBack() {
        return cutBack;
    }

    /** See {@link LocalBroker#unreadableSegments}. */
    Set<String> unreadable() {
        return unreadable;
    }

    /** See {@link StepResult#startOffsets}. */
    Map<PartitionId, Long> startOffsets() {
        return startOffsets;
    }

    /** The name of a partition for messages. */
    String describe(PartitionId partition) {
        return nameOf(partition).orElse(partition.toString());
    }
}
