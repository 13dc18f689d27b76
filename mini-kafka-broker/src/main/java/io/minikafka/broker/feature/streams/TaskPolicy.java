package io.minikafka.broker.feature.streams;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.feature.streams.core.StateLayout;
import io.minikafka.broker.feature.streams.core.Task;
import io.minikafka.broker.feature.streams.core.TaskAssignor;
import io.minikafka.broker.feature.streams.core.TaskHomes;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.feature.streams.core.TopologyPlan;
import io.minikafka.broker.group.members.AssignmentPolicy;
import io.minikafka.broker.group.members.Membership;
import io.minikafka.broker.group.members.TargetAssignment;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets the reconciliation of consumer groups move tasks. A member owns the input partitions of its active tasks.
 *
 * <p>A member gets no further change until it has confirmed the last one. Kafka Streams reports the last assignment that it has completed,
 * and only if that has changed. So if a task were assigned and revoked in quick succession, a report without it could mean "not yet" as well
 * as "no longer", or might never come.
 *
 * @param stored the layout in the group's record. It differs from the plan's only if topics changed while the group was not loaded.
 * @param isDelayed whether the first assignment waits for further members
 * @param planBytes the estimated heap of the topology and its plan
 */
record TaskPolicy(
        TopologyPlan plan,
        StateLayout stored,
        int standbys,
        boolean isDelayed,
        int maxMembers,
        long planBytes,
        TaskHomes homes)
        implements AssignmentPolicy {
    TaskPolicy(TopologyPlan plan, int standbys, boolean isDelayed, int maxMembers, long planBytes, TaskHomes homes) {
        this(plan, plan.layout(), standbys, isDelayed, maxMembers, planBytes, homes);
    }

    TaskPolicy with(TopologyPlan newPlan) {
        return new TaskPolicy(newPlan, standbys, isDelayed, maxMembers, planBytes, homes);
    }

    /** Makes the processes that run the tasks now their homes. */
    TaskPolicy withHomesOf(Collection<Member> members) {
        Map<Task, String> processIds = new HashMap<>();
        for (Member member : members) {
            String processId = StreamsDetails.of(member).process().id();
            assigned(member).active().forEach(task -> processIds.put(task, processId));
        }
        return new TaskPolicy(
                plan, stored, standbys, isDelayed, maxMembers, planBytes, new TaskHomes(processIds, members.size()));
    }

    @Override
    public long bytes() {
        return planBytes + homes.bytes();
    }

    Topology topology() {
        return plan.topology();
    }

    /** The tasks of the member's last response. */
    TaskRoles assigned(Member member) {
        return new TaskRoles(
                topology().tasksOf(member.assigned()), StreamsDetails.of(member).standby());
    }

    TaskRoles planned(TargetAssignment target, Member member) {
        return new TaskRoles(
                topology().tasksOf(target.of(member.id())), topology().tasksOf(target.standbyOf(member.id())));
    }

    /** All tasks that the member may have open. */
    private Set<Task> held(Member member) {
        Set<Task> held = topology().tasksOf(member.owned().keySet());
        held.addAll(StreamsDetails.of(member).standby());
        held.addAll(StreamsDetails.of(member).earlierStandby());
        return held;
    }

    /** The threads of a process share a state directory, so only one of them can have a task open. */
    private Set<Task> heldByOtherThreads(Membership group, Member member) {
        Set<Task> held = new HashSet<>();
        for (Member other : group.members()) {
            if (other.details().assignsAs(member.details()) && !other.id().equals(member.id())) {
                held.addAll(held(other));
            }
        }
        return held;
    }

    @Override
    public int maxSize(GroupConfig config) {
        return maxMembers;
    }

    @Override
    public TargetAssignment target(
            TargetAssignment previous, Collection<Member> members, GroupTopics topics, Cause cause) {
        List<TaskAssignor.Candidate> candidates = members.stream()
                .map(member -> new TaskAssignor.Candidate(
                        member.id(),
                        StreamsDetails.of(member).process().id(),
                        assigned(member),
                        planned(previous, member),
                        held(member)))
                .toList();
        List<Task> tasks = isDelayed || plan.status().isPresent() ? List.of() : plan.tasks();
        Map<String, SortedSet<TopicPartition>> active = new HashMap<>();
        Map<String, SortedSet<TopicPartition>> standby = new HashMap<>();
        TaskAssignor.assign(candidates, tasks, topology()::isStateful, standbys, homes)
                .forEach((memberId, roles) -> {
                    active.put(memberId, plan.partitionsOf(roles.active()));
                    standby.put(memberId, plan.partitionsOf(roles.standby()));
                });
        return new TargetAssignment(TaskAssignor.NAME, active, standby, plan.existingInputs(), cause);
    }

    /** A task is assigned whole. So it is left out, or revoked first, if any of its partitions is not free. */
    @Override
    public SortedMap<TopicPartition, String> assignable(
            Membership group, Member member, SortedMap<TopicPartition, String> free) {
        if (!StreamsDetails.of(member).isConfirmed()) {
            SortedMap<TopicPartition, String> unchanged = new TreeMap<>();
            member.assigned()
                    .forEach(partition -> unchanged.put(
                            partition, member.owned().get(partition).topicId()));
            return unchanged;
        }
        Set<Task> blocked = member.owned().keySet().containsAll(free.keySet())
                ? new HashSet<>()
                : heldByOtherThreads(group, member);
        Stream.concat(group.target().of(member.id()).stream(), member.owned().keySet().stream())
                .filter(partition -> !free.containsKey(partition))
                .forEach(partition -> blocked.add(topology().taskOf(partition)));
        free.keySet().removeIf(partition -> blocked.contains(topology().taskOf(partition)));
        return free;
    }

    /** A standby that is to become active stays until it can, and then changes its role in one response. So the client keeps its stores. */
    @Override
    public MemberDetails answered(Membership group, Member member, Set<TopicPartition> assignment) {
        StreamsDetails details = StreamsDetails.of(member);
        if (!details.isConfirmed()) {
            return details;
        }
        TaskRoles planned = planned(group.target(), member);
        Set<Task> active = topology().tasksOf(assignment);
        Set<Task> standby = new HashSet<>(planned.standby());
        if (!details.standby().containsAll(standby)) {
            standby.removeAll(heldByOtherThreads(group, member));
        }
        details.standby().stream()
                .filter(task -> planned.active().contains(task) && !active.contains(task))
                .forEach(standby::add);
        return new TaskRoles(active, standby).equals(assigned(member)) ? details : details.reassigned(standby);
    }

    @Override
    public boolean hasReachedTarget(Membership group, Member member) {
        StreamsDetails details = StreamsDetails.of(member);
        TaskRoles planned = planned(group.target(), member);
        return AssignmentPolicy.super.hasReachedTarget(group, member)
                && member.owned().entrySet().stream()
                        .allMatch(one -> group.target().isOf(one.getValue().topicId(), one.getKey()))
                && details.standby().equals(planned.standby())
                && details.earlierStandby().stream()
                        .allMatch(task -> planned.active().contains(task)
                                || planned.standby().contains(task));
    }

    /** The first member stores the topology in the same batch, so a refused join leaves the group as it was. */
    @Override
    public List<StateRecord> records(String groupId, Membership before, Membership after) {
        List<StateRecord> records = new ArrayList<>();
        if (before.members().isEmpty()
                || !((TaskPolicy) before.policy()).topology().equals(topology())
                || !((TaskPolicy) before.policy()).stored().equals(stored)) {
            records.add(TopologyRecord.of(groupId, topology(), stored));
        }
        records.addAll(after.recordsSince(before, GroupRecords.STREAMS_MEMBER, groupId));
        return records;
    }
}
