package io.minikafka.cli.groups;

import io.minikafka.cli.connection.Session;
import io.minikafka.common.Redrive;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Describes groups, including their lag in time and their latest rebalances. */
final class GroupQuery {
    private static final String DEAD = "dead"; // there is no such group

    /** A response takes the heap of the broker, and has a limited number of partitions. */
    private static final int AT_ONCE = 200;

    private GroupQuery() {}

    /** Describes groups in the given order. Fails if one of them does not exist. */
    static List<DescribeGroups.Group> describe(Session session, List<String> groupIds) {
        List<DescribeGroups.Group> groups = new ArrayList<>();
        for (List<String> some : Session.inParts(groupIds, AT_ONCE)) {
            groups.addAll(session.call(new DescribeGroups.Request(some)).groups);
        }
        for (DescribeGroups.Group group : groups) {
            session.requireNone(group.error.filter(error -> error.code != ErrorCode.GROUP_ID_NOT_FOUND));
            if (isMissing(group)) {
                throw session.noGroup(group.groupId);
            }
        }
        return groups;
    }

    static boolean isMissing(DescribeGroups.Group group) {
        return group.state.equals(DEAD);
    }

    static boolean isQueue(DescribeGroups.Group group) {
        return group.type.equals("share");
    }

    /** Nobody has to catch up with the lag of such a group, which also counts the dead letters of other queues. */
    static boolean isRedrive(DescribeGroups.Group group) {
        return group.groupId.endsWith(Redrive.SUFFIX) && group.members.isEmpty() && !isQueue(group);
    }

    /** In records, of all partitions. Empty if the group has no partitions. */
    static OptionalLong lag(DescribeGroups.Group group) {
        return group.partitions.stream().mapToLong(partition -> partition.lag).reduce(Long::sum);
    }

    /** The age of the oldest record that is not committed. */
    static OptionalLong lagMs(DescribeGroups.Group group) {
        return group.partitions.stream()
                .map(partition -> partition.lagMs)
                .flatMap(Optional::stream)
                .mapToLong(Long::longValue)
                .max();
    }

    /** The id for people: the empty one as a shell takes it. */
    static String shown(String groupId) {
        return groupId.isEmpty() ? "\"\"" : groupId;
    }
}
