package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.Endpoint;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.feature.streams.core.Status;
import io.minikafka.broker.feature.streams.core.Subtopology;
import io.minikafka.broker.feature.streams.core.Task;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.TopologyPlan;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.common.api.DescribeGroups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A streams group at one moment, for descriptions. It is immutable. */
public record StreamsView(
        GroupState state,
        int epoch,
        TopologyPlan plan,
        List<Status> status,
        int standbyReplicas,
        List<StreamThread> members) {
    /**
     * A member.
     *
     * @param epoch that of the group if the member has reached its target, as tools expect
     */
    public record StreamThread(
            MemberIdentity identity, int epoch, StreamsProcess process, TaskRoles assigned, TaskRoles target) {}

    DescribeGroups.Streams inJson() {
        Map<Task, StreamThread> owners = new HashMap<>();
        Map<Task, List<String>> standbys = new HashMap<>();
        SortedMap<String, List<StreamThread>> processes = new TreeMap<>();
        for (StreamThread member : members) {
            member.assigned.active().forEach(task -> owners.put(task, member));
            member.assigned
                    .standby()
                    .forEach(task -> standbys.computeIfAbsent(task, key -> new ArrayList<>())
                            .add(member.process.id()));
            processes
                    .computeIfAbsent(member.process.id(), id -> new ArrayList<>())
                    .add(member);
        }
        Map<String, List<DescribeGroups.Task>> tasks = new HashMap<>();
        for (Task task : plan.tasks()) {
            Optional<StreamThread> owner = Optional.ofNullable(owners.get(task));
            tasks.computeIfAbsent(task.subtopology(), id -> new ArrayList<>())
                    .add(new DescribeGroups.Task(
                            task.partition(),
                            owner.map(member -> member.identity.memberId()),
                            owner.map(member -> member.process.id()),
                            standbys.getOrDefault(task, List.of()),
                            0));
        }
        return new DescribeGroups.Streams(
                status.stream()
                        .map(one -> new DescribeGroups.StreamsStatus(
                                one.code().name(), one.detail(), one.isCreationRefused()))
                        .toList(),
                standbyReplicas,
                processes.values().stream().map(StreamsView::process).toList(),
                plan.topology().subtopologies().stream()
                        .map(part -> subtopology(part, tasks.getOrDefault(part.id(), List.of())))
                        .toList());
    }

    private static DescribeGroups.StreamsProcess process(List<StreamThread> threads) {
        StreamsProcess process = threads.get(0).process;
        return new DescribeGroups.StreamsProcess(
                process.id(),
                process.endpoint().map(Endpoint::toString),
                threads.stream().map(member -> member.identity.memberId()).toList());
    }

    private static DescribeGroups.Subtopology subtopology(Subtopology part, List<DescribeGroups.Task> tasks) {
        return new DescribeGroups.Subtopology(
                part.id(),
                part.sources(),
                ManagedTopic.names(part.repartitionSources()),
                part.repartitionSinks(),
                ManagedTopic.names(part.changelogs()),
                tasks);
    }
}
