package io.minikafka.admin;

import io.minikafka.common.QueueCount;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;

/** A share group at one moment: its workers, and the state of its records. Immutable. */
public final class ShareGroupDescription {
    private final String groupId;
    private final GroupState state;
    private final List<GroupMember> members;
    private final List<SharePartitionDescription> partitions;

    ShareGroupDescription(DescribeQueues.Group group) {
        this.groupId = group.groupId;
        this.state = GroupState.of(group.state);
        this.members = Values.list(group.members, GroupMember::new);
        this.partitions = Values.list(group.partitions, SharePartitionDescription::new);
    }

    public String groupId() {
        return groupId;
    }

    public GroupState state() {
        return state;
    }

    /** The workers that send heartbeats; those that use HTTP do not. Each has all partitions of its topics, and owns none. */
    public List<GroupMember> members() {
        return members;
    }

    public List<SharePartitionDescription> partitions() {
        return partitions;
    }

    /** The sum over all partitions, or -1 if it is not known. */
    public long count(QueueCount count) {
        return partitions.stream()
                .mapToLong(partition -> partition.count(count))
                .reduce(0, (sum, one) -> sum < 0 || one < 0 ? -1 : sum + one);
    }

    /** The number of unfinished records, in all partitions. */
    public long totalLag() {
        return partitions.stream().mapToLong(SharePartitionDescription::lag).sum();
    }

    /** Whether {@link #totalLag} may be too low, because the lag of a partition is unknown. */
    public boolean isLagUnknown() {
        return partitions.stream().anyMatch(SharePartitionDescription::isLagUnknown);
    }

    @Override
    public String toString() {
        return groupId + " " + state + ", " + members.size() + " members, lag "
                + (isLagUnknown() ? "unknown" : totalLag());
    }
}
