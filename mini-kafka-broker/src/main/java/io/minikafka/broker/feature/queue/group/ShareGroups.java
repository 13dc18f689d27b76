package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.group.Group;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.GroupsOfKind;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Permitted;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DeleteShareGroupOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.TopicOutcomes;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The calls of a {@link GroupCoordinator} that only share groups need. It has no state, so whoever needs one creates it, and a broker
 * without share groups never loads it.
 *
 * <p>Threads: as for the coordinator.
 */
public final class ShareGroups implements QueueStore {
    private final GroupsOfKind groups;

    public ShareGroups(GroupCoordinator groups) {
        this.groups = new GroupsOfKind(groups, GroupType.SHARE);
    }

    /** Joins, stays in or leaves a share group. */
    public CompletableFuture<ConsumerGroupHeartbeat.Result> heartbeat(
            Access access, String groupId, ShareHeartbeat heartbeat) {
        RequestChecks.membership(access, groupId);
        heartbeat.check();
        List<String> topics = heartbeat.topics().orElse(List.of());
        topics.forEach(topic -> access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        return groups.change(access, groupId, topics.size(), group -> {
            group.requireKindOrNew(ShareKind.KIND);
            if (!group.exists() && topics.isEmpty()) {
                throw Members.unknownMember(groupId, heartbeat.member().memberId());
            }
            if (!group.exists() && heartbeat.memberEpoch() == MemberHeartbeat.LEAVE) {
                return ShareMembers.left(heartbeat.member().memberId());
            }
            return group.become(ShareKind.KIND, access.host()).shareHeartbeat(heartbeat);
        });
    }

    @Override
    public CompletableFuture<Loaded> loadPart(Load load) {
        return groups.change(Access.BROKER, load.group(), 0, group -> {
            if (load.leaderEpoch() == Load.PEEK) {
                Position position = GroupQueues.positionOf(group, load.partition());
                return new Loaded(new Head(position, Load.PEEK, Head.NO_OWNER, 0), List.of(), false);
            }
            GroupQueues.requireTopic(group.parts().topics().get(), load.partition());
            return group.become(ShareKind.KIND, load.host()).queues().load(load);
        });
    }

    @Override
    public CompletableFuture<Set<String>> topics(String groupId) {
        return groups.change(
                Access.BROKER,
                groupId,
                0,
                group -> GroupQueues.of(group)
                        .<Set<String>>map(GroupQueues::topics)
                        .orElse(Set.of()));
    }

    @Override
    public CompletableFuture<Written> write(String groupId, List<Write> writes) {
        return groups.store(
                groupId,
                group -> GroupQueues.of(group)
                        .map(queues -> queues.write(writes))
                        .orElseGet(() -> new Written(Collections.nCopies(writes.size(), false), false)));
    }

    /** Makes a share group without members forget topics, so that {@code share.auto.offset.reset} applies again. */
    public CompletableFuture<TopicOutcomes> deleteOffsets(Access access, DeleteShareGroupOffsets.Request request) {
        access.require(AclOperation.DELETE, ResourceType.GROUP, request.groupId);
        Permitted<String> permitted =
                access.permitted(AclOperation.READ, ResourceType.TOPIC, request.topics, topic -> topic);
        return groups.change(
                        access, request.groupId, request.topics.size(), group -> forget(group, permitted.elements()))
                .thenApply(outcomes -> new TopicOutcomes(
                        permitted.complete(outcomes, (topic, error) -> new NamedOutcome(topic, Optional.of(error)))));
    }

    private static List<NamedOutcome> forget(Group group, List<String> topics) {
        GroupQueues queues = GroupQueues.require(group);
        group.checkEmpty("its offsets can be deleted when all of them have left");
        Set<String> known = queues.topics();
        queues.removeTopics(Set.copyOf(topics));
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

    /** Describes share groups; {@code lag} looks up the ends of partitions. A group that is missing, or of another type, has an error. */
    public CompletableFuture<DescribeQueues.Result> describe(Access access, List<String> groupIds, GroupLag lag) {
        return groups.describe(
                        access,
                        groupIds,
                        group -> QueueView.of(group, access),
                        view -> view.members().size() + view.partitions().size(),
                        QueueView::refused)
                .thenCompose(views -> withLag(views, lag));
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
}
