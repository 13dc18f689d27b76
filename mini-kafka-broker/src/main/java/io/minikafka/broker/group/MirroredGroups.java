package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.group.model.StartOffsets;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls of a {@link GroupCoordinator} that only mirrors need. They treat the committed offsets of consumer groups and the start
 * offsets of share groups alike. It has no state, so whoever needs one creates it.
 *
 * <p>Threads: as for the coordinator.
 */
public record MirroredGroups(GroupCoordinator groups) {
    /**
     * A group of this cluster, with its offsets in the topics of one mirror.
     *
     * @param isInUse whether it has members, or offsets in an open transaction
     */
    public record State(
            boolean exists,
            boolean isShare,
            boolean isInUse,
            boolean hadMembers,
            Map<TopicPartition, GroupOffset> offsets) {}

    /** The groups with offsets in these topics, for each partition of {@code __consumer_offsets} that is loaded. */
    public CompletableFuture<Map<Integer, List<String>>> list(Predicate<String> topics) {
        CoordinatorRuntime<GroupShard> runtime = groups.requests.runtime;
        return runtime.callEach(
                        () -> List.copyOf(runtime.loadedShards().entrySet()),
                        shard -> Map.entry(
                                shard.getKey(),
                                shard.getValue().all().stream()
                                        .filter(group -> partitionsOf(group).anyMatch(one -> topics.test(one.topic())))
                                        .map(Group::id)
                                        .toList()))
                .thenCompose(shards -> runtime.call(() -> shards.stream()
                        .filter(shard ->
                                runtime.loadedShards().containsKey(shard.getKey())) // an unloaded one has seemed empty
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));
    }

    private static Stream<TopicPartition> partitionsOf(Group group) {
        return group.members()
                .startOffsets()
                .map(starts -> starts.begun().keySet().stream())
                .orElseGet(() -> group.offsets().partitions().stream());
    }

    public CompletableFuture<State> read(String groupId, Predicate<String> topics) {
        return groups.requests.apply(Access.BROKER, groupId, 0, group -> state(group, topics));
    }

    private static State state(Group group, Predicate<String> topics) {
        Map<TopicPartition, GroupOffset> offsets = new HashMap<>();
        Optional<StartOffsets> starts = group.members().startOffsets();
        if (starts.isPresent()) {
            offsets.putAll(starts.get().begun());
        } else {
            group.offsets()
                    .partitions()
                    .forEach(partition -> offsets.put(
                            partition, offset(group.offsets().of(partition).orElseThrow())));
        }
        offsets.keySet().removeIf(partition -> !topics.test(partition.topic()));
        boolean isInUse =
                group.members().size() > 0 || !group.offsets().pending().isEmpty();
        return new State(group.exists(), starts.isPresent(), isInUse, group.epoch() > 0, offsets);
    }

    /** No release has copied the leader epoch of a commit, so one that has an epoch is a client's. */
    private static GroupOffset offset(CommittedOffset commit) {
        OffsetOrigin origin = commit.leaderEpoch() >= 0 ? OffsetOrigin.LOCAL : commit.origin();
        return new GroupOffset(commit.offset(), commit.metadata(), origin);
    }

    /**
     * Changes offsets, unless a client has used the group since it was read: then it fails with REBALANCE_IN_PROGRESS, and the caller
     * has to read it again. A group ends with its last offset.
     *
     * @param guard runs just before the change, and may throw
     */
    public CompletableFuture<Void> write(String groupId, boolean isShare, List<OffsetChange> changes, Runnable guard) {
        return groups.requests.apply(Access.BROKER, groupId, changes.size(), group -> {
            guard.run();
            write(group, isShare, changes);
            return null;
        });
    }

    private void write(Group group, boolean isShare, List<OffsetChange> changes) {
        State before = state(group, topic -> true);
        List<TopicPartition> removed = changes.stream()
                .filter(change -> change.offset() == OffsetChange.REMOVED)
                .map(change -> change.partition().partition)
                .toList();
        Set<String> forgotten =
                isShare ? removed.stream().map(TopicPartition::topic).collect(Collectors.toSet()) : Set.of();
        Set<TopicPartition> named =
                changes.stream().map(change -> change.partition().partition).collect(Collectors.toSet());
        boolean touchesLocal = before.offsets().entrySet().stream()
                .anyMatch(one -> one.getValue().origin() == OffsetOrigin.LOCAL
                        && (named.contains(one.getKey())
                                || forgotten.contains(one.getKey().topic())));
        if (before.isInUse() || touchesLocal || (before.exists() && before.isShare() != isShare)) {
            throw BrokerException.ofElement(ErrorCode.REBALANCE_IN_PROGRESS, "a client has just used the group here");
        }
        List<OffsetChange> written = changes.stream()
                .filter(change -> change.offset() != OffsetChange.REMOVED)
                .toList();
        if (isShare) {
            writeStarts(group, written, forgotten);
        } else {
            writeCommits(group, written, removed);
        }
        if (!removed.isEmpty()
                && group.exists()
                && partitionsOf(group).findAny().isEmpty()) {
            group.delete();
        }
        if (changes.stream().anyMatch(change -> preventsSkipping(change, before))) {
            group.context().log().sync();
        }
    }

    /** If a loss of power took such a change, the group would skip records. Without any other, it would only repeat some. */
    private static boolean preventsSkipping(OffsetChange change, State before) {
        GroupOffset old = before.offsets().get(change.partition().partition);
        return old == null || change.offset() < old.offset();
    }

    private void writeStarts(Group group, List<OffsetChange> written, Set<String> forgotten) {
        if (!written.isEmpty()) {
            String host = Access.BROKER.host();
            group.become((GroupKind.WithStartOffsets<?>) groups.kind(GroupType.SHARE), host)
                    .startOffsets()
                    .orElseThrow()
                    .copy(written, host);
        }
        group.members().startOffsets().ifPresent(starts -> starts.removeTopics(forgotten));
    }

    private static void writeCommits(Group group, List<OffsetChange> written, List<TopicPartition> removed) {
        group.offsets().remove(removed, List.of());
        group.offsets().usedBy(Access.BROKER.host());
        List<OffsetCommit.Partition> commits = written.stream()
                .map(change -> new OffsetCommit.Partition(
                        change.partition().partition,
                        Optional.of(change.partition().topicId),
                        change.offset(),
                        change.metadata()))
                .toList();
        group.journal().resets++;
        for (OffsetCommit.Committed result :
                group.commit(new OffsetCommit.Request(group.id(), "", -1, commits), OffsetOrigin.SOURCE).partitions) {
            RpcError.throwIf(result.error);
        }
    }
}
