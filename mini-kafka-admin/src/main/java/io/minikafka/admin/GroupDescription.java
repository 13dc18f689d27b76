package io.minikafka.admin;

import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The state of a group at one moment: members, assignment, offsets and lag. Immutable. */
public final class GroupDescription {
    private final String groupId;
    private final GroupState state;
    private final GroupType type;
    private final Optional<String> assignor;
    private final int epoch;
    private final List<GroupMember> members;
    private final List<GroupPartition> partitions;
    private final List<Rebalance> rebalances;
    private final Optional<StreamsDescription> streams;
    private final Optional<GroupVerdict> verdict;

    GroupDescription(DescribeGroups.Group group) {
        this.groupId = group.groupId;
        this.state = GroupState.of(group.state);
        this.type = GroupType.of(group.type);
        this.assignor = group.assignor;
        this.epoch = group.epoch;
        this.members = group.members.stream().map(GroupMember::new).collect(Collectors.toUnmodifiableList());
        this.partitions = group.partitions.stream().map(GroupPartition::new).collect(Collectors.toUnmodifiableList());
        this.rebalances = group.rebalances.stream().map(Rebalance::new).collect(Collectors.toUnmodifiableList());
        this.streams = group.streams.map(StreamsDescription::new);
        this.verdict = group.verdict.map(GroupVerdict::new);
    }

    public String groupId() {
        return groupId;
    }

    public GroupState state() {
        return state;
    }

    public GroupType type() {
        return type;
    }

    /** The assignor in use; empty without members. */
    public Optional<String> assignor() {
        return assignor;
    }

    /** The group epoch, which grows with each change of members or topics. */
    public int epoch() {
        return epoch;
    }

    public List<GroupMember> members() {
        return members;
    }

    /** All partitions of the topics that the group subscribes to, owns or has commits for; in order. */
    public List<GroupPartition> partitions() {
        return partitions;
    }

    /** The latest rebalances since the start of the broker, oldest first. */
    public List<Rebalance> rebalances() {
        return rebalances;
    }

    /** The status, topology and tasks of a streams group; empty for other types. */
    public Optional<StreamsDescription> streams() {
        return streams;
    }

    /** Whether the group keeps up. Empty for a share group, and if there is nothing to read. */
    public Optional<GroupVerdict> verdict() {
        return verdict;
    }

    /** The number of records that are not committed, in all partitions. */
    public long totalLag() {
        return partitions.stream().mapToLong(GroupPartition::lag).sum();
    }

    /** Whether {@link #totalLag} may be too low, because the lag of a partition is unknown. */
    public boolean isLagUnknown() {
        return partitions.stream().anyMatch(GroupPartition::isLagUnknown);
    }

    @Override
    public String toString() {
        return groupId + " " + state + ", " + members.size() + " members, lag "
                + (isLagUnknown() ? "unknown" : totalLag());
    }
}
