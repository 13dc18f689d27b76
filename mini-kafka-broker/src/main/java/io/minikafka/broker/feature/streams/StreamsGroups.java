package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.StateLayout;
import io.minikafka.broker.feature.streams.core.TaskHomes;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupsOfKind;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Checks the permissions of requests, and brings them to their streams groups.
 *
 * <p>Threads: as for the {@link GroupCoordinator}.
 */
public final class StreamsGroups {
    private final GroupsOfKind groups;

    /** A group, or why it is not described. */
    public record Described(String groupId, Optional<StreamsView> group, Optional<RpcError> error) {}

    public StreamsGroups(GroupCoordinator groups) {
        this.groups = new GroupsOfKind(groups, GroupType.STREAMS);
    }

    /** Joins, stays in or leaves a group. Throws, or fails with, a {@link BrokerException}. */
    public CompletableFuture<StreamsHeartbeat.Result> heartbeat(
            String groupId, StreamsHeartbeat heartbeat, MemberConnection from, TopicCreator creator) {
        RequestChecks.membership(from.access(), groupId);
        RequestChecks.identity(heartbeat.member());
        Set<String> topics = heartbeat.topology().map(Topology::topics).orElse(Set.of());
        topics.forEach(topic -> from.access().require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        heartbeat
                .topology()
                .ifPresent(topology -> Topology.requireAtMost(
                        TopologyRecord.sizeOf(topology), TopologyRecord.MAX_BYTES, "bytes as JSON"));
        return groups.change(from.access(), groupId, topics.size(), group -> {
            if (heartbeat.topology().isPresent()) { // a late join must not take back a confirmation
                RequestChecks.connected(from, groupId);
            }
            if (group.members() instanceof StreamsMembers running && running.size() > 0) {
                return running.streamsHeartbeat(heartbeat, from, creator);
            }
            // The client joins again after this error, but would stop after GROUP_ID_NOT_FOUND.
            Topology topology = heartbeat
                    .topology()
                    .orElseThrow(() ->
                            Members.unknownMember(groupId, heartbeat.member().memberId()));
            StateLayout earlier =
                    group.as(StreamsKind.KIND).map(StreamsGroup::layout).orElse(StateLayout.NONE);
            TaskHomes homes =
                    group.as(StreamsKind.KIND).map(StreamsGroup::homes).orElse(TaskHomes.NONE);
            return group.beginAs(
                    StreamsKind.KIND,
                    parts -> StreamsMembers.beginning(parts, topology, earlier, homes),
                    members -> members.streamsHeartbeat(heartbeat, from, creator));
        });
    }

    public CompletableFuture<List<Described>> describe(Access access, List<String> groupIds) {
        return groups.describe(
                access,
                groupIds,
                group ->
                        new Described(group.id(), group.as(StreamsKind.KIND).map(StreamsGroup::view), Optional.empty()),
                described -> described
                        .group
                        .map(view -> view.members().size()
                                + view.plan().topology().topics().size()
                                + view.plan().tasks().size())
                        .orElse(0),
                (groupId, error) -> new Described(groupId, Optional.empty(), Optional.of(error)));
    }
}
