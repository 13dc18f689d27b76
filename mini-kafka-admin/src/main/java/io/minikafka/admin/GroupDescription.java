package io.minikafka.admin;

import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Optional;

/** The state of a group at one moment: members, assignment, offsets and lag. Immutable. */
public final class GroupDescription {
    private final DescribeGroups.Group told;
    private final List<GroupMember> members;
    private final List<GroupPartition> partitions;
    private final List<Rebalance> rebalances;
    private final Optional<StreamsDescription> streams;
    private final Optional<GroupVerdict> verdict;

    GroupDescription(DescribeGroups.Group told) {
        this.told = told;
        this.members = Values.list(told.members, GroupMember::new);
        this.partitions = Values.list(told.partitions, GroupPartition::new);
        this.rebalances = Values.list(told.rebalances, Rebalance::new);
        this.streams = told.streams.map(StreamsDescription::new);
        this.verdict = told.verdict.map(GroupVerdict::new);
    }

    public String groupId() {
        return told.groupId;
    }

    public GroupState state() {
        return GroupState.of(told.state);
    }

    public GroupType type() {
        return GroupType.of(told.type);
    }

    /** The assignor in use; empty without members. */
    public Optional<String> assignor() {
        return told.assignor;
    }

    /** The group epoch, which grows with each change of members or topics. */
    public int epoch() {
        return told.epoch;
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
        return groupId() + " " + state() + ", " + members.size() + " members, lag "
                + (isLagUnknown() ? "unknown" : totalLag());
    }
}
