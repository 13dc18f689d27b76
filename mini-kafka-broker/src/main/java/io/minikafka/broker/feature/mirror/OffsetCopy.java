package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.OffsetRules.Decision;
import io.minikafka.broker.feature.mirror.OffsetRules.Verdict;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.group.MirroredGroups.State;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.CopiedGroup;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives the groups here the source's offsets, by {@link OffsetRules}, in one sync. On the mirror thread.
 *
 * @param topics the mirror's, as they were before {@code logs} were reported
 * @param logs of the partitions whose offsets are copied
 * @param covered the latest snapshot whose records are all here, if there is one
 */
record OffsetCopy(
        MirrorImage mirror,
        Map<String, TopicImage> topics,
        Map<TopicPartition, CopyStatus> logs,
        GroupSnapshot now,
        Optional<GroupSnapshot> covered,
        SyncProblems problems) {
    private static final OffsetAndMetadata FIRST = new OffsetAndMetadata(0);
    private static final Set<Verdict> WITHOUT_CONFLICT = Set.of(Verdict.KEEP, Verdict.WRITE, Verdict.REMOVE);

    /** @param expected the groups that have offsets here */
    CompletableFuture<Void> copy(LocalGroups here, Set<String> expected) {
        SortedMap<String, Source.Group> groups = new TreeMap<>(now.groups().byId());
        groups.entrySet()
                .removeIf(one -> !expected.contains(one.getKey())
                        && one.getValue().offsets().isEmpty()
                        && one.getValue().notBegun().isEmpty());
        Function<String, CompletableFuture<?>> copyOne = id -> here.read(mirror, id)
                .thenCompose(ours -> copy(here, id, groups.get(id), ours))
                .exceptionally(failure -> {
                    failed(id, BrokerException.of(failure));
                    return null;
                });
        return here.cluster().forEach(List.copyOf(groups.keySet()), copyOne);
    }

    private void note(String id, CopiedGroup.State state) {
        Source.Group theirs = now.groups().byId().get(id);
        int partitions = theirs.offsets().size() + theirs.notBegun().size();
        if (partitions > 0) {
            problems.groups.note(id, theirs.isShare(), partitions, state);
        }
    }

    private void failed(String id, BrokerException failure) {
        note(id, CopiedGroup.State.NOT_COPIED);
        if (now.groups().byId().get(id).isShare()) {
            problems.mayRepeatAny(id);
        }
        String what = "the offsets of group " + ShortLists.shown(id) + " are not copied";
        if (failure.code() == ErrorCode.INVALID_GROUP_ID) {
            problems.obstacle(what + ": " + failure.getMessage(), "delete the group at the source");
        } else {
            problems.failed(what, failure);
        }
    }

    private CompletableFuture<?> copy(LocalGroups here, String id, Source.Group theirs, State ours) {
        SortedMap<TopicPartition, OffsetAndMetadata> wanted = wanted(theirs);
        boolean isOtherType = ours.exists() && ours.isShare() != theirs.isShare() && !wanted.isEmpty();
        if (isOtherType) {
            wanted.clear();
        }
        Map<TopicPartition, OffsetAndMetadata> startsHere = new TreeMap<>(wanted);
        List<OffsetChange> changes = new ArrayList<>();
        Map<Verdict, TopicPartition> conflicts = new EnumMap<>(Verdict.class);
        note(
                id,
                theirs.isComplete()
                                && wanted.keySet().containsAll(theirs.offsets().keySet())
                        ? CopiedGroup.State.COPIED
                        : CopiedGroup.State.BEHIND);
        wanted.forEach((partition, offset) -> {
            Decision decision = OffsetRules.follow(
                    offset, covered.flatMap(then -> then.offsetOf(id, partition)), logs.get(partition), ours);
            conflicts.putIfAbsent(decision.verdict(), partition);
            if (decision.verdict() == Verdict.WRITE) {
                changes.add(change(
                        partition, decision.offset().offset(), decision.offset().metadata()));
            }
            if (decision.verdict() == Verdict.BEHIND) {
                var own = ours.offsets().get(partition);
                startsHere.put(partition, own == null ? FIRST : new OffsetAndMetadata(own.offset()));
            }
            if (!decision.isComplete()) {
                startsHere.put(partition, decision.offset());
                note(id, CopiedGroup.State.BEHIND);
                problems.groupWaits.add("the offsets of group " + id + " wait for records that are not copied yet");
            }
        });
        for (TopicPartition partition : new TreeSet<>(ours.offsets().keySet())) {
            if (theirs.isComplete() && logs.containsKey(partition) && !wanted.containsKey(partition)) {
                Verdict verdict = OffsetRules.onlyHere(logs.get(partition), ours);
                conflicts.putIfAbsent(verdict, partition);
                if (verdict == Verdict.REMOVE) {
                    changes.add(change(partition, OffsetChange.REMOVED, ""));
                }
            }
        }
        if (isOtherType) {
            noteOtherType(id, theirs, !changes.isEmpty());
        }
        conflicts.forEach((verdict, partition) -> noteConflict(id, verdict, partition, ours));
        if (isOtherType || !WITHOUT_CONFLICT.containsAll(conflicts.keySet())) {
            note(id, CopiedGroup.State.NOT_COPIED);
        }
        noteUnread(id, theirs, wanted);
        CompletableFuture<?> written = changes.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : here.write(mirror, id, ours.exists() ? ours.isShare() : theirs.isShare(), changes);
        // The source reports no type for a queue that it has deleted.
        boolean isQueue =
                theirs.isShare() || (ours.isShare() && theirs.offsets().isEmpty());
        return isQueue ? written.thenRun(() -> noteRepeats(id, theirs, ours, startsHere)) : written;
    }

    /** Where a share group has no start offset in one of its topics, it begins at the first record, so that no job is skipped. */
    private SortedMap<TopicPartition, OffsetAndMetadata> wanted(Source.Group theirs) {
        SortedMap<TopicPartition, OffsetAndMetadata> wanted = new TreeMap<>(theirs.offsets());
        if (theirs.isShare() && theirs.isComplete()) {
            Stream.concat(theirs.offsets().keySet().stream(), theirs.notBegun().stream())
                    .map(TopicPartition::topic)
                    .distinct()
                    .flatMap(topic -> topics.get(topic).partitions().stream())
                    .forEach(partition -> wanted.putIfAbsent(partition, FIRST));
        }
        wanted.keySet().retainAll(logs.keySet());
        return wanted;
    }

    private OffsetChange change(TopicPartition partition, long offset, String metadata) {
        TopicImage topic = topics.get(partition.topic());
        return new OffsetChange(
                new TopicIdPartition(partition, topic.topicId()),
                offset,
                metadata,
                topic.replicas().get(partition.partition()).leaderEpoch());
    }

    private void noteOtherType(String id, Source.Group theirs, boolean isBeingRemoved) {
        String fact = "group " + id + " is a share group only " + (theirs.isShare() ? "at the source" : "here")
                + ", so its offsets are not copied";
        if (isBeingRemoved) {
            problems.delays.add(fact);
        } else {
            problems.obstacle(fact, "delete the group here to have it copied");
        }
    }

    /**
     * Reports a conflict as an obstacle. It never advises deleting a queue at the source, because the source would then delete
     * records that are still unfinished here.
     */
    private void noteConflict(String id, Verdict verdict, TopicPartition partition, State ours) {
        String remedy = (ours.isShare() ? "" : "if it has moved here, delete it at the source; otherwise ")
                + (ours.isInUse() ? "stop and " : "") + "delete it here to have it copied";
        String choice = "delete the group here to have it follow the source, or let it commit here to keep its offsets";
        switch (verdict) {
            case AHEAD ->
                problems.obstacle(
                        "group " + id + " is further here than at the source, and skips records of " + partition
                                + " that it has not read there",
                        remedy);
            case BEHIND ->
                problems.obstacle(
                        "group " + id + (ours.isInUse() ? " has members here" : " has its own offsets here")
                                + ", so it lacks the progress that it has made at the source in " + partition,
                        remedy);
            case UNCLEAR ->
                problems.obstacle(
                        "group " + id + " is further here than at the source in " + partition
                                + ", and an earlier release has not stored whether the mirror wrote that offset",
                        choice);
            case UNCONFIRMED ->
                problems.obstacle(
                        "group " + id + " has had members here, and the source no longer has its offset in "
                                + partition,
                        choice);
            case KEEP, WRITE, REMOVE -> {}
        }
    }

    /**
     * Reports an upper bound for the finished records that a queue will deliver again. Each record from its start offset here on
     * counts, unless the source has reported it as lag. So records that arrived after the lag was read count, too.
     */
    private void noteRepeats(
            String id, Source.Group theirs, State ours, Map<TopicPartition, OffsetAndMetadata> startsHere) {
        boolean hasAllPartitions = Stream.concat(theirs.offsets().keySet().stream(), ours.offsets().keySet().stream())
                .allMatch(logs::containsKey);
        if (!theirs.isComplete() || !hasAllPartitions) {
            problems.mayRepeatAny(id);
            return;
        }
        long finished = 0;
        for (TopicPartition partition : startsHere.keySet()) {
            CopyStatus log = logs.get(partition);
            long start = Math.max(log.startOffset(), startsHere.get(partition).offset());
            long unfinished = theirs.minUnfinished(partition, start, log.sourceStartOffset());
            finished += Math.max(0, now.ends().get(partition) - start - unfinished);
        }
        if (finished > 0) {
            problems.mayRepeat(id, finished);
        }
    }

    /** Notes the records that the group has still to read at the source, if the copy lacks them or its members may read them there. */
    private void noteUnread(String id, Source.Group theirs, SortedMap<TopicPartition, OffsetAndMetadata> wanted) {
        List<CopyStatus> read = wanted.keySet().stream().map(logs::get).toList();
        read.stream()
                .filter(log -> log.startsLater() && wanted.get(log.partition()).offset() < log.startOffset())
                .findFirst()
                .ifPresent(log -> problems.obstacle(
                        "group " + id + " has not read the records of " + log.partition()
                                + " that mini-kafka mirror create --since has left out",
                        "let it read up to offset " + log.startOffset() + " at the source, or delete it there"));
        List<TopicPartition> unread = read.stream()
                .filter(log ->
                        Math.max(log.startOffset(), wanted.get(log.partition()).offset())
                                < now.ends().get(log.partition()))
                .map(CopyStatus::partition)
                .toList();
        if (theirs.hasMembers() && !unread.isEmpty()) {
            problems.groupWaits.add(
                    "group " + id + " still has members at the source, which have records to read there");
        }
        unread.stream()
                .filter(partition ->
                        !theirs.offsets().containsKey(partition) && !problems.beginAtFirstRecord.contains(id))
                .findFirst()
                .ifPresent(
                        partition -> problems.obstacle(
                                "the source does not say where share group " + id + " is in " + partition
                                        + ", so all records there are delivered here",
                                "reset its offsets in that topic at the source, or give it share.auto.offset.reset=earliest there"));
    }
}
