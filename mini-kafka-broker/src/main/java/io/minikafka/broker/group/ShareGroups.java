package io.minikafka.broker.group;

import io.minikafka.broker.queue.core.Head;
import io.minikafka.broker.queue.core.Position;
import io.minikafka.broker.queue.core.StoredQueue;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Permitted;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DeleteShareGroupOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.api.TopicOutcomes;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The calls of a {@link GroupCoordinator} that only share groups need. It has no state, so whoever needs one creates it, and a broker
 * without share groups never loads it.
 *
 * <p>Threads: as for the coordinator.
 */
public final class ShareGroups implements QueueStore {
    private final GroupCoordinator groups;

    public ShareGroups(GroupCoordinator groups) {
        this.groups = groups;
    }

    /** Joins, stays in or leaves a share group. */
    public CompletableFuture<ConsumerGroupHeartbeat.Result> heartbeat(
            Access access, String groupId, ShareHeartbeat heartbeat) {
        RequestChecks.membership(access, groupId);
        RequestChecks.heartbeat(heartbeat);
        List<String> topics = heartbeat.topics().orElse(List.of());
        topics.forEach(topic -> access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        return change(access, groupId, topics.size(), group -> {
            group.requireShareGroupOrNew();
            if (!group.exists() && topics.isEmpty()) {
                throw ShareMembers.unknownMember(groupId, heartbeat.member().memberId());
            }
            if (!group.exists() && heartbeat.memberEpoch() == MemberHeartbeat.LEAVE) {
                return ShareMembers.left(heartbeat.member().memberId());
            }
            group.becomeShareGroup(access.host());
            return group.shareMembers().shareHeartbeat(heartbeat);
        });
    }

    @Override
    public CompletableFuture<Loaded> loadPart(Load load) {
        return change(Access.BROKER, load.group(), 0, group -> {
            if (load.leaderEpoch() == Load.PEEK) {
                Position position =
                        group.isShareGroup() ? group.queues().position(load.partition()) : Position.NOT_BEGUN;
                return new Loaded(new Head(position, Load.PEEK, Head.NO_OWNER, 0), List.of(), false);
            }
            GroupQueues.requireTopic(groups.topics(), load.partition());
            group.becomeShareGroup(load.host());
            return group.queues().load(load);
        });
    }

    @Override
    public CompletableFuture<Set<String>> topics(String groupId) {
        return change(
                Access.BROKER,
                groupId,
                0,
                group -> group.isShareGroup() ? group.queues().topics() : Set.of());
    }

    @Override
    public CompletableFuture<Written> write(String groupId, List<Write> writes) {
        return change(
                Access.BROKER,
                groupId,
                0,
                group -> group.isShareGroup()
                        ? group.queues().write(writes)
                        : new Written(Collections.nCopies(writes.size(), false), false));
    }

    /** As {@link GroupCoordinator#alterOffsets}, but the group has to be a share group, and a new one becomes one. */
    public CompletableFuture<List<AlterOffsets.Moved>> alterOffsets(
            Access access, String groupId, boolean dryRun, List<OffsetMove> moves) {
        RequestChecks.membership(access, groupId);
        return change(access, groupId, moves.size(), group -> move(group, access.host(), dryRun, moves));
    }

    /**
     * Drops the unfinished records of a share group, except for the dead ones. The group may have members. Leaders lose their locks,
     * as after any reset.
     *
     * @param ends moves to the ends of the partitions
     */
    public CompletableFuture<List<AlterOffsets.Moved>> purge(
            Access access, String groupId, boolean dryRun, List<OffsetMove> ends) {
        RequestChecks.membership(access, groupId);
        return change(access, groupId, ends.size(), group -> {
            if (!group.isShareGroup()) {
                throw notFound(groupId);
            }
            return reset(
                    group, access.host(), dryRun, ends, (old, end) -> purgeTarget(group, old, end), StoredQueue::purge);
        });
    }

    private static Position purgeTarget(Group group, Position old, OffsetMove end) {
        Optional<GroupQueue> queue = group.queues().find(new TopicIdPartition(end.partition(), end.topicId()));
        if (queue.isPresent() && !queue.get().state.canPurge(end.logEnd(), end.leaderEpoch())) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_RECORD_STATE,
                    end.partition()
                            + (queue.get().state.isDamaged()
                                    ? " has a damaged queue state, from which dead records may be missing."
                                    : " has a new leader, which has not yet compared the queue with its log.")
                            + " Purge again"
                            + " after a worker has asked for jobs of this topic. If no job may run, stop the workers and drop all"
                            + " records, including dead ones, with queues reset --to latest");
        }
        return purged(old, end);
    }

    /** Workers may have finished further records since the end was looked up. Those must not be delivered again. */
    static Position purged(Position old, OffsetMove end) {
        return old.next() > end.logEnd()
                ? Position.at(old.next(), old.epoch())
                : Position.at(end.logEnd(), end.leaderEpoch());
    }

    List<AlterOffsets.Moved> move(Group group, String host, boolean dryRun, List<OffsetMove> moves) {
        group.requireShareGroupOrNew();
        group.checkEmpty("its offsets can be moved when all of them have left");
        return reset(
                group,
                host,
                dryRun,
                moves,
                (old, move) -> Position.at(move.from(old.start()), move.leaderEpoch()),
                StoredQueue::reset);
    }

    private List<AlterOffsets.Moved> reset(
            Group group,
            String host,
            boolean dryRun,
            List<OffsetMove> moves,
            BiFunction<Position, OffsetMove, Position> target,
            BiFunction<StoredQueue, Position, StoredQueue.Change> how) {
        Map<TopicIdPartition, Position> offsets = new LinkedHashMap<>();
        List<AlterOffsets.Moved> moved = new ArrayList<>();
        for (OffsetMove move : moves) {
            TopicIdPartition id = new TopicIdPartition(move.partition(), move.topicId());
            Position old = group.isShareGroup() ? group.queues().position(id) : Position.NOT_BEGUN;
            try {
                GroupQueues.requireTopic(groups.topics(), id);
                Position position = target.apply(old, move);
                offsets.put(id, position);
                moved.add(new AlterOffsets.Moved(id.partition, old.start(), position.start(), Optional.empty()));
            } catch (BrokerException e) {
                moved.add(new AlterOffsets.Moved(id.partition, old.start(), -1, Optional.of(RpcError.of(e))));
            }
        }
        if (!dryRun && !offsets.isEmpty()) {
            group.becomeShareGroup(host);
            group.queues().move(offsets, host, how);
            group.journal().log().happened(offsets.size() + " offsets were moved by hand");
        }
        return moved;
    }

    /** Makes a share group without members forget topics, so that {@code share.auto.offset.reset} applies again. */
    public CompletableFuture<TopicOutcomes> deleteOffsets(Access access, DeleteShareGroupOffsets.Request request) {
        access.require(AclOperation.DELETE, ResourceType.GROUP, request.groupId);
        Permitted<String> permitted =
                access.permitted(AclOperation.READ, ResourceType.TOPIC, request.topics, topic -> topic);
        return change(access, request.groupId, request.topics.size(), group -> forget(group, permitted.elements()))
                .thenApply(outcomes -> new TopicOutcomes(
                        permitted.complete(outcomes, (topic, error) -> new NamedOutcome(topic, Optional.of(error)))));
    }

    private static List<NamedOutcome> forget(Group group, List<String> topics) {
        if (!group.isShareGroup()) {
            throw notFound(group.id());
        }
        group.checkEmpty("its offsets can be deleted when all of them have left");
        Set<String> known = group.queues().topics();
        group.queues().removeTopics(Set.copyOf(topics));
        return topics.stream()
                .map(topic -> new NamedOutcome(
                        topic,
                        known.contains(topic)
                                ? Optional.empty()
                                : Optional.of(new RpcError(
                                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                        "group " + group.id() + " has no offsets of a topic " + topic))))
                .toList();
    }

    /** With {@code lag}, which knows the ends of partitions. A group that is missing, or of another type, has an error. */
    public CompletableFuture<DescribeQueues.Result> describe(Access access, List<String> groupIds, GroupLag lag) {
        Permitted<String> permitted =
                access.permitted(AclOperation.DESCRIBE, ResourceType.GROUP, groupIds, groupId -> groupId);
        DescribedGroups describing = new DescribedGroups(access, groups.requests::find);
        return groups.requests
                .runtime
                .callEach(access, permitted.elements(), id -> describing.asQueue(id, groups.topics()))
                .thenCompose(views -> withLag(permitted.complete(views, QueueView::refused), lag));
    }

    private static CompletableFuture<DescribeQueues.Result> withLag(List<QueueView> views, GroupLag lag) {
        List<PartitionLag> starts = views.stream()
                .flatMap(view -> view.partitions().stream())
                .map(each -> new PartitionLag(each.id(), Optional.empty(), each.start(), 0, 0, 0, Optional.empty()))
                .toList();
        return lag.behind(
                starts,
                (behind, nowMs) -> new DescribeQueues.Result(views.stream()
                        .map(view -> view.described(behind, nowMs))
                        .toList()));
    }

    static BrokerException notFound(String groupId) {
        return BrokerException.ofElement(ErrorCode.GROUP_ID_NOT_FOUND, "there is no share group \"" + groupId + "\"");
    }

    private <T> CompletableFuture<T> change(Access access, String groupId, int elements, Function<Group, T> request) {
        return groups.requests.change(
                access, groupId, elements, group -> CompletableFuture.completedFuture(request.apply(group)), () -> {});
    }
}
