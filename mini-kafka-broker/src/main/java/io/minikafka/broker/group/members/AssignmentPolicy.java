package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * What differs between the kinds of groups that {@link ConsumerGroupMembers} reconciles. The defaults are those of consumer groups.
 * A policy is immutable.
 */
public interface AssignmentPolicy {
    AssignmentPolicy CONSUMERS = new AssignmentPolicy() {};

    default int maxSize(GroupConfig config) {
        return config.limits().maxSize();
    }

    /** Computes the next target assignment, which has an entry for each member. */
    default TargetAssignment target(
            TargetAssignment previous, Collection<Member> members, GroupTopics topics, Cause cause) {
        return TargetAssignment.next(previous, members, topics, cause);
    }

    /**
     * Returns the partitions for the member's next response, with their topic ids, in a map that the caller may change. Each of them is
     * in {@code free}, or was in the last response.
     *
     * @param free the member's part of the target that no other member owns
     */
    default SortedMap<TopicPartition, String> assignable(
            Membership group, Member member, SortedMap<TopicPartition, String> free) {
        return free;
    }

    /** The member's details after a response with this assignment. If they change, the response has a new epoch. */
    default MemberDetails answered(Membership group, Member member, Set<TopicPartition> assignment) {
        return member.details();
    }

    /** Whether nothing is left to move to or from the member. */
    default boolean hasReachedTarget(Membership group, Member member) {
        return member.assigned().equals(group.target().of(member.id()))
                && !group.hasNewAssignment(member)
                && !member.hasToRevoke();
    }

    /** The records that turn {@code before} into {@code after}. */
    default List<StateRecord> records(String groupId, Membership before, Membership after) {
        return after.recordsSince(before, GroupRecords.MEMBER, groupId);
    }

    /** The estimated heap that the group needs besides its members. */
    default long bytes() {
        return 0;
    }
}
