package io.minikafka.broker.feature.streams.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sticky assignor with quotas. The members' numbers of active tasks differ by at most one, and no process gets a task twice. Within these
 * rules, a task goes where its state is.
 */
public final class TaskAssignor {
    public static final String NAME = "sticky";

    /** An owner keeps its first tasks in this order, and therefore some of each subtopology. */
    private static final Comparator<Task> INTERLEAVED =
            Comparator.comparingInt(Task::partition).thenComparing(Comparator.naturalOrder());

    private final List<Load> loads;
    private final Map<Task, Set<String>> processes = new HashMap<>(); // that have got each task so far
    private final int activeQuota;
    private int extraActive; // how many further members may exceed that quota by one

    /**
     * A member with its claims.
     *
     * @param assigned by its last response
     * @param planned by the previous target
     * @param held all tasks that it may still have open, in any role
     */
    public record Candidate(String memberId, String processId, TaskRoles assigned, TaskRoles planned, Set<Task> held) {}

    /** What a member has got so far. */
    private static final class Load {
        final Candidate member;
        final Set<Task> active = new HashSet<>();
        final Set<Task> standby = new HashSet<>();
        final Map<String, Integer> activeBySubtopology = new HashMap<>();

        Load(Candidate member) {
            this.member = member;
        }
    }

    private TaskAssignor(List<Candidate> members, int taskCount) {
        this.loads = members.stream().map(Load::new).toList();
        this.activeQuota = taskCount / members.size();
        this.extraActive = taskCount % members.size();
    }

    /** Returns the tasks of each member, by its id. Stateful tasks get as many standbys as the processes allow, up to {@code standbys}. */
    public static Map<String, TaskRoles> assign(
            List<Candidate> members, List<Task> tasks, Predicate<Task> isStateful, int standbys, TaskHomes homes) {
        if (members.isEmpty()) {
            return Map.of();
        }
        TaskAssignor assignor = new TaskAssignor(members, tasks.size());
        assignor.assignActive(tasks, homes);
        int otherProcesses =
                (int) members.stream().map(Candidate::processId).distinct().count() - 1;
        assignor.assignStandbys(tasks.stream().filter(isStateful).toList(), Math.min(standbys, otherProcesses));
        return assignor.loads.stream()
                .collect(Collectors.toMap(
                        load -> load.member.memberId, load -> new TaskRoles(load.active, load.standby)));
    }

    /** A task's home comes before its owner, which may only stand in while that process restarts. */
    private void assignActive(List<Task> tasks, TaskHomes homes) {
        List<Task> interleaved = tasks.stream().sorted(INTERLEAVED).toList();
        Map<String, List<Load>> threads = loads.stream().collect(Collectors.groupingBy(load -> load.member.processId));
        Function<Task, Stream<Load>> holders = claimants(Candidate::held);
        List<Function<Task, Stream<Load>>> claims = List.of(
                claimants(member -> member.assigned.active()), claimants(member -> member.planned.active()), holders);
        for (Function<Task, Stream<Load>> claim : claims) {
            offerActive(
                    interleaved, task -> claim.apply(task).filter(load -> homes.isHome(task, load.member.processId)));
        }
        offerActive(
                interleaved,
                task -> Stream.ofNullable(homes.processIds().get(task))
                        .flatMap(home -> threads.getOrDefault(home, List.of()).stream()));
        claims.forEach(claim -> offerActive(interleaved, claim));
        offerActive(
                interleaved,
                task -> holders.apply(task).flatMap(holder -> threads.get(holder.member.processId).stream()));
        offerActive(tasks, task -> loads.stream());
    }

    private void offerActive(List<Task> tasks, Function<Task, Stream<Load>> candidates) {
        for (Task task : tasks) {
            if (!processes.containsKey(task)) {
                candidates
                        .apply(task)
                        .filter(load -> load.active.size() < activeQuota + (extraActive > 0 ? 1 : 0))
                        .min(Comparator.<Load>comparingInt(
                                        load -> load.activeBySubtopology.getOrDefault(task.subtopology(), 0))
                                .thenComparingInt(load -> load.active.size()))
                        .ifPresent(load -> addActive(load, task));
            }
        }
    }

    private void addActive(Load load, Task task) {
        load.active.add(task);
        load.activeBySubtopology.merge(task.subtopology(), 1, Integer::sum);
        processes.put(task, new HashSet<>(Set.of(load.member.processId)));
        if (load.active.size() > activeQuota) {
            extraActive--;
        }
    }

    /** The second pass exceeds the quota, for tasks that only members of the wrong processes have room for. */
    private void assignStandbys(List<Task> tasks, int standbys) {
        if (standbys == 0) {
            return;
        }
        List<Function<Task, Stream<Load>>> preferences = List.of(
                claimants(member -> member.assigned.standby()),
                claimants(Candidate::held),
                claimants(member -> member.planned.standby()),
                task -> loads.stream());
        // A task that has just moved chooses first, because the new member that has room for standbys cannot take this
        // one.
        Set<Task> staying = new HashSet<>();
        loads.forEach(load -> load.active.stream()
                .filter(load.member.assigned.active()::contains)
                .forEach(staying::add));
        List<Task> movedFirst =
                tasks.stream().sorted(Comparator.comparing(staying::contains)).toList();
        if (staying.containsAll(tasks)) { // so a new coordinator moves no standby
            tasks.forEach(
                    task -> offerStandby(task, standbys, preferences.get(0).apply(task)));
        }
        long quota = ((long) tasks.size() * standbys + loads.size() - 1) / loads.size();
        for (long limit : new long[] {quota, Long.MAX_VALUE}) {
            for (Function<Task, Stream<Load>> candidates : preferences) {
                movedFirst.forEach(task -> offerStandby(
                        task, standbys, candidates.apply(task).filter(load -> load.standby.size() < limit)));
            }
        }
    }

    private void offerStandby(Task task, int standbys, Stream<Load> candidates) {
        Set<String> having = processes.get(task);
        if (having.size() > standbys) {
            return;
        }
        for (Load load : candidates
                .sorted(Comparator.comparingInt(one -> one.active.size() + one.standby.size()))
                .toList()) {
            if (having.size() <= standbys && having.add(load.member.processId)) {
                load.standby.add(task);
            }
        }
    }

    private Function<Task, Stream<Load>> claimants(Function<Candidate, Set<Task>> claims) {
        Map<Task, List<Load>> byTask = new HashMap<>();
        for (Load load : loads) {
            claims.apply(load.member)
                    .forEach(task -> byTask.computeIfAbsent(task, key -> new ArrayList<>())
                            .add(load));
        }
        return task -> byTask.getOrDefault(task, List.of()).stream();
    }
}
