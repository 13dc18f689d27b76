package io.minikafka.broker.feature.loss;

import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the streams groups that depend on the number of partitions of a topic. */
record StreamsGuard(CallsOfClient calls, String topic) {
    private static final Set<ErrorCode> HIDDEN = Set.of(
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            ErrorCode.GROUP_AUTHORIZATION_FAILED,
            ErrorCode.TOPIC_AUTHORIZATION_FAILED);

    /** Fails if there may be such a group, and a coordinator does not answer. */
    CheckLoss.Growth check() {
        List<String> dependent = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        List<ListGroups.Group> groups;
        try {
            groups = calls.call(new Metadata.Request(Optional.of(List.of()), false)).mayHaveStreamsGroups
                    ? calls.call(new ListGroups.Request(true)).groups
                    : List.of();
        } catch (BrokerException e) {
            requireHidden("a streams group", e);
            return new CheckLoss.Growth(Optional.empty(), Optional.of("this user may not list groups"));
        }
        for (ListGroups.Group group : groups) {
            try {
                if (group.type.equals("streams") && depends(group.groupId)) {
                    dependent.add(group.groupId);
                }
            } catch (BrokerException e) {
                if (e.code() != ErrorCode.GROUP_ID_NOT_FOUND) {
                    requireHidden("streams group " + group.groupId, e);
                    hidden.add(group.groupId);
                }
            }
        }
        String objection = "topic " + topic + " is used by streams " + (dependent.size() == 1 ? "group " : "groups ")
                + String.join(", ", dependent)
                + ". More partitions can stop the application, or move keys away from their state and make its results wrong";
        return new CheckLoss.Growth(
                dependent.isEmpty() ? Optional.empty() : Optional.of(objection),
                hidden.isEmpty()
                        ? Optional.empty()
                        : Optional.of("this user may not describe " + String.join(", ", hidden)));
    }

    private void requireHidden(String group, BrokerException failure) {
        if (!HIDDEN.contains(failure.code())) {
            throw failure.explaining("cannot tell whether " + group + " uses topic " + topic);
        }
    }

    private boolean depends(String groupId) {
        DescribeGroups.Group group =
                calls.call(new DescribeGroups.Request(List.of(groupId))).groups.get(0);
        RpcError.throwIf(group.error);
        return group.streams.stream()
                .flatMap(streams -> streams.subtopologies.stream())
                .anyMatch(this::depends);
    }

    /** The partitions of a source topic decide those of the internal topics that its subtopology writes. */
    private boolean depends(DescribeGroups.Subtopology part) {
        boolean writesInternalTopics = !part.changelogTopics.isEmpty() || !part.repartitionSinkTopics.isEmpty();
        return (writesInternalTopics && part.sourceTopics.contains(topic))
                || part.repartitionSourceTopics.contains(topic)
                || part.changelogTopics.contains(topic);
    }
}
