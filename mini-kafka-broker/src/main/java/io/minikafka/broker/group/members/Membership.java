package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.Ownership;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members of a consumer group, the owners of partitions, and the target assignment. Immutable: each method returns the
 * next state.
 *
 * <p>A partition never has two owners. An event that would lead to that is a bug, and fails.
 */
public final class Membership {
    private final String groupId;
    private final AssignmentPolicy policy;
    private final int epoch;
    private final MemberTable members;
    private final TargetAssignment target;
    private final Optional<Cause> postponed;
    private final Map<String, Boolean> newAssignments = new HashMap<>(); // by member id, once they were asked for

    private Membership(
            String groupId,
            AssignmentPolicy policy,
            int epoch,
            MemberTable members,
            TargetAssignment target,
            Optional<Cause> postponed) {
        this.groupId = groupId;
        this.policy = policy;
        this.epoch = epoch;
        this.members = members;
        this.target = target;
        this.postponed = postponed;
    }

    /** A group of these members. They keep what they own, as far as the topics still exist. */
    static Membership of(
            String groupId, AssignmentPolicy policy, int epoch, Collection<Member> members, GroupTopics topics) {
        Cause cause = Cause.loaded();
        Membership membership = new Membership(
                groupId, policy, epoch, MemberTable.EMPTY, TargetAssignment.none(cause), Optional.empty());
        for (Member member : members) {
            membership = membership.with(member);
        }
        return membership.retargeted(topics, cause);
    }

    /** No member has a higher epoch. It continues when the members have left. */
    public int epoch() {
        return epoch;
    }

    public Collection<Member> members() {
        return members.all();
    }

    public Optional<Member> member(String memberId) {
        return members.get(memberId);
    }

    MemberTable table() {
        return members;
    }

    Optional<Member> memberOfInstance(String instanceId) {
        return members().stream()
                .filter(member -> member.identity().instanceId().equals(Optional.of(instanceId)))
                .findFirst();
    }

    public TargetAssignment target() {
        return target;
    }

    public AssignmentPolicy policy() {
        return policy;
    }

    /** {@link #retargeted} has to follow. */
    Membership under(AssignmentPolicy newPolicy) {
        return new Membership(groupId, newPolicy, epoch, members, target, postponed);
    }

    /** Adds a member, or replaces its previous state. */
    Membership with(Member member) {
        return new Membership(
                groupId, policy, epoch, members.with(groupId, member.id(), Optional.of(member)), target, postponed);
    }

    /** Removes these members. Their partitions have no owner then. */
    Membership without(Collection<String> memberIds) {
        MemberTable rest = members;
        for (String memberId : memberIds) {
            rest = rest.with(groupId, memberId, Optional.empty());
        }
        return new Membership(groupId, policy, epoch, rest, target, postponed);
    }

    /** Replaces a static member by its next process, which inherits its part of the target assignment. */
    Membership succeeded(Member predecessor, Member successor, Cause cause) {
        Membership next = without(List.of(predecessor.id())).with(successor);
        TargetAssignment newTarget = target.inherited(predecessor.id(), successor.id(), cause);
        return new Membership(groupId, policy, epoch, next.members, newTarget, postponed);
    }

    /** Computes the target assignment for the current members and topics. */
    Membership retargeted(GroupTopics topics, Cause cause) {
        TargetAssignment next = policy.target(target, members(), topics, cause);
        return new Membership(groupId, policy, epoch, members, next.sameAs(target) ? target : next, Optional.empty());
    }

    /** Keeps the target assignment for now, although members or subscriptions have changed. */
    Membership postponing(Cause cause) {
        return new Membership(groupId, policy, epoch, members, target, Optional.of(cause));
    }

    /** The latest change that still waits for {@link #retargeted}. */
    Optional<Cause> postponedCause() {
        return postponed;
    }

    /** Has all members revoke their partitions. When that is done, {@link #retargeted} assigns them again. */
    Membership paused(Cause cause) {
        return members().isEmpty()
                ? this
                : new Membership(groupId, policy, epoch, members, TargetAssignment.none(cause), Optional.empty());
    }

    /** Whether the members have revoked everything because of {@link #paused}. */
    boolean isPaused() {
        return !members.hasOwners() && target.byMember().isEmpty() && !members().isEmpty();
    }

    /**
     * The partitions that the member may own now, with the ids of their topics: its part of the target assignment without
     * those that another member still owns. If a topic was deleted and created again, the member has to revoke the old
     * partitions first. A target that is out of date assigns no topic that the member has unsubscribed from.
     */
    SortedMap<TopicPartition, String> assignable(Member member) {
        SortedMap<TopicPartition, String> assignable = new TreeMap<>();
        for (TopicPartition partition : target.of(member.id())) {
            Optional<String> owner = members.ownerOf(partition);
            boolean isFree =
                    owner.isEmpty() || (owner.get().equals(member.id()) && isOfCurrentTopic(member, partition));
            if (isFree && (postponed.isEmpty() || member.subscription().includes(partition.topic()))) {
                assignable.put(partition, target.topics().get(partition.topic()).id());
            }
        }
        return policy.assignable(this, member, assignable);
    }

    private boolean isOfCurrentTopic(Member member, TopicPartition partition) {
        return target.isOf(member.owned().get(partition).topicId(), partition);
    }

    /** The state after an answer to this member that lists all assignable partitions, under a new epoch. */
    Membership answered(Member member, long nowNanos) {
        return answered(member, assignable(member), nowNanos);
    }

    /** The state after a response that lists {@code assignment}, which is a part of the assignable partitions. */
    Membership answered(Member member, Map<TopicPartition, String> assignment, long nowNanos) {
        return inNextEpoch().with(afterAnswer(member, epoch + 1, assignment, nowNanos));
    }

    /** The same, but a member that is behind the epoch of the group gets that epoch. */
    Membership caughtUp(Member member, Map<TopicPartition, String> assignment, long nowNanos) {
        return member.epoch() < epoch
                ? with(afterAnswer(member, epoch, assignment, nowNanos))
                : answered(member, assignment, nowNanos);
    }

    /** The state after the first answer to a successor. Its member id tells its requests from those of its predecessor. */
    Membership answeredInThisEpoch(Member successor, long nowNanos) {
        return with(afterAnswer(successor, epoch, assignable(successor), nowNanos));
    }

    private Member afterAnswer(Member member, int newEpoch, Map<TopicPartition, String> assignment, long nowNanos) {
        return member.answered(newEpoch, assignment, nowNanos).with(policy.answered(this, member, assignment.keySet()));
    }

    /** Whether a response with this assignment would change the member's details. */
    boolean hasNewDetails(Member member, Set<TopicPartition> assignment) {
        return !policy.answered(this, member, assignment).equals(member.details());
    }

    Membership inNextEpoch() {
        return new Membership(groupId, policy, epoch + 1, members, target, postponed);
    }

    /**
     * A member commits for a partition that it has owned without a break since the epoch that it names. So a commit is
     * refused if the partition went to another member and came back while the commit was on its way.
     *
     * @return the id of the topic from which the member owns the partition; empty for an application that is no member
     * @throws BrokerException if the sender may not commit
     */
    Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element) {
        if (request.memberId.isEmpty() || isNoMember(request.memberEpoch)) {
            if (members().size() > 0) {
                throw BrokerException.ofElement(
                        ErrorCode.UNKNOWN_MEMBER_ID,
                        "group " + groupId + " has " + members().size() + " members; only they can commit");
            }
            return Optional.empty();
        }
        Member member = knownMember(request.memberId);
        if (request.memberEpoch > member.epoch()) {
            throw BrokerException.ofElement(
                    ErrorCode.STALE_MEMBER_EPOCH,
                    "commit of member " + member.id() + " of group " + groupId + " under epoch " + request.memberEpoch
                            + "; it is at " + member.epoch());
        }
        return Optional.of(member.ownedSince(request.memberEpoch, element.partition)
                .map(Ownership::topicId)
                .filter(topicId -> element.topicId.map(topicId::equals).orElse(true))
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.STALE_MEMBER_EPOCH,
                        "member " + member.id() + " of group " + groupId + " does not own " + element.partition
                                + element.topicId
                                        .map(id -> " of topic id " + id)
                                        .orElse("") + " under epoch "
                                + request.memberEpoch)));
    }

    /** Throws a {@link BrokerException} if the member does not exist or has another epoch. */
    void checkFetch(String memberId, int memberEpoch) {
        if (isNoMember(memberEpoch)) {
            return;
        }
        Member member = knownMember(memberId);
        if (memberEpoch != member.epoch()) {
            throw new BrokerException(
                    ErrorCode.STALE_MEMBER_EPOCH,
                    "offsets for member " + memberId + " of group " + groupId + " under epoch " + memberEpoch
                            + "; it is at " + member.epoch());
        }
    }

    /** Clients that assign partitions to themselves send a negative epoch, and may send a member id that they made up. */
    private boolean isNoMember(int senderEpoch) {
        return senderEpoch < 0 && members().isEmpty();
    }

    /** @throws BrokerException FENCED_INSTANCE_ID if the instance is another member now */
    void checkInstance(String memberId, Optional<String> instanceId) {
        Optional<Member> ofInstance = instanceId.flatMap(id -> member(memberId)
                .filter(sender -> sender.identity().instanceId().equals(instanceId))
                .or(() -> memberOfInstance(id)));
        if (ofInstance.isPresent() && !ofInstance.get().id().equals(memberId)) {
            throw new BrokerException(
                    ErrorCode.FENCED_INSTANCE_ID,
                    "instance " + instanceId.get() + " is member "
                            + ofInstance.get().id() + " now, not " + memberId);
        }
    }

    private Member knownMember(String memberId) {
        return member(memberId).orElseThrow(() -> Members.unknownMember(groupId, memberId));
    }

    /** Whether both are equal, except for the cause of the target assignment. */
    boolean isSameAs(Membership other) {
        return epoch == other.epoch
                && postponed.isPresent() == other.postponed.isPresent()
                && hasTargetOf(other)
                && members.changesSince(other.members).isEmpty();
    }

    boolean hasTargetOf(Membership other) {
        return policy.equals(other.policy) && target.sameAs(other.target);
    }

    /** Whether the next answer to one of the members will differ from its last one. Most heartbeats ask for this. */
    boolean hasNewAssignment(Member member) {
        return newAssignments.computeIfAbsent(member.id(), id -> {
            Set<TopicPartition> assignment = assignable(member).keySet();
            return !assignment.equals(member.assigned()) || hasNewDetails(member, assignment);
        });
    }

    /** False also for a member whose first target is postponed. */
    boolean hasReachedTarget(Member member) {
        return (postponed.isEmpty() || target.byMember().containsKey(member.id()))
                && policy.hasReachedTarget(this, member);
    }

    boolean isStable() {
        return postponed.isEmpty() && members().stream().allMatch(this::hasReachedTarget);
    }

    /** The records of this type that turn the members of {@code before} into these. */
    public List<StateRecord> recordsSince(Membership before, String type, String groupId) {
        List<StateRecord> records = new ArrayList<>();
        MemberTable.Changes changes = table().changesSince(before.table());
        changes.left().forEach(memberId -> records.add(GroupRecords.noMember(type, groupId, memberId)));
        changes.after().forEach(member -> records.add(GroupRecords.member(type, groupId, member)));
        return records;
    }
}
