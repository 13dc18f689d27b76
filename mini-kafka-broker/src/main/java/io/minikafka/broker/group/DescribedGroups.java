package io.minikafka.broker.group;

import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Describes the groups of one request. As in Apache Kafka, nobody sees a group whose topics he may not see. On the coordinator's
 * owner only.
 */
final class DescribedGroups {
    /** Members and partitions after which an answer in JSON describes no further group. */
    private static final int MAX_DESCRIBED = 50_000;

    private final Access access;
    private final Function<String, Optional<Group>> groups;
    private int elements;

    /** @param groups by id */
    DescribedGroups(Access access, Function<String, Optional<Group>> groups) {
        this.access = access;
        this.groups = groups;
    }

    DescribeGroups.Group inJson(String groupId, Function<Group, GroupView> view) {
        Optional<Group> group = groups.apply(groupId);
        try {
            RequestChecks.groupId(groupId);
            requireRoom(groupId);
            DescribeGroups.Group described = group.map(view)
                    .map(GroupView::described)
                    .orElseGet(() -> GroupView.dead(groupId, Optional.empty()));
            group.ifPresent(found -> requireVisible(found.members().describedTopics()));
            elements += described.members.size() + described.partitions.size();
            described.streams.ifPresent(streams ->
                    elements += group.orElseThrow().members().describedTopics().size()
                            + streams.subtopologies.stream()
                                    .mapToInt(part -> part.tasks.size())
                                    .sum());
            described.members.forEach(member -> requireVisible(member.subscribedTopics));
            described.partitions.forEach(partition -> requireVisible(partition.partition.topic()));
            return described;
        } catch (BrokerException e) {
            return GroupView.dead(groupId, Optional.of(RpcError.of(e)));
        }
    }

    /** See {@link GroupsOfKind#describe}. */
    <V> V ofKind(
            String groupId,
            GroupKind<?> kind,
            Function<Group, V> view,
            ToIntFunction<V> size,
            BiFunction<String, RpcError, V> refused) {
        try {
            RequestChecks.groupId(groupId);
            requireRoom(groupId);
            Group found = groups.apply(groupId)
                    .filter(group -> group.as(kind).isPresent())
                    .orElseThrow(() -> kind.type().notFound(groupId));
            requireVisible(found.members().describedTopics());
            V described = view.apply(found);
            elements += size.applyAsInt(described);
            return described;
        } catch (BrokerException e) {
            return refused.apply(groupId, RpcError.of(e));
        }
    }

    private void requireRoom(String groupId) {
        if (elements > MAX_DESCRIBED) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the groups before \"" + groupId + "\" have " + elements
                            + " members and partitions; allowed in one answer: " + MAX_DESCRIBED
                            + ", so ask for fewer groups at once");
        }
    }

    GroupDescription forKafka(String groupId) {
        GroupDescription described = groups.apply(groupId)
                .map(GroupView::describedForKafka)
                .orElseGet(() -> GroupView.deadForKafka(groupId, Optional.empty()));
        try {
            if (described.group().type() != GroupType.CLASSIC) {
                described
                        .members()
                        .forEach(member -> requireVisible(member.subscription().topics()));
            }
            return described;
        } catch (BrokerException e) {
            return GroupView.deadForKafka(groupId, Optional.of(RpcError.of(e)));
        }
    }

    private void requireVisible(Collection<String> topics) {
        topics.forEach(this::requireVisible);
    }

    private void requireVisible(String topic) {
        try {
            access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
        } catch (BrokerException e) { // the client has not named the topic, so it gets no name either
            throw BrokerException.ofElement(
                    e.code(), access.principal() + " has no permission to describe all topics of this group");
        }
    }
}
