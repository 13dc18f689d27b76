package io.minikafka.broker.feature.streams.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A member's id begins with the letter of its process. Subtopology 0 is stateless. */
final class TaskAssignorTest {
    private static List<Task> tasks(int subtopologies, int partitions) {
        return IntStream.range(0, subtopologies * partitions)
                .mapToObj(i -> new Task(Integer.toString(i / partitions), i % partitions))
                .toList();
    }

    private static boolean isStateful(Task task) {
        return !task.subtopology().equals("0");
    }

    private static Set<Task> all(TaskRoles roles) {
        return Stream.concat(roles.active().stream(), roles.standby().stream()).collect(Collectors.toSet());
    }

    private static Map<String, TaskRoles> assign(
            Map<String, TaskRoles> before, List<String> ids, List<Task> tasks, int standbys) {
        return assign(before, ids, tasks, standbys, TaskHomes.NONE);
    }

    private static Map<String, TaskRoles> assign(
            Map<String, TaskRoles> before, List<String> ids, List<Task> tasks, int standbys, TaskHomes homes) {
        List<TaskAssignor.Candidate> members = ids.stream()
                .map(id -> {
                    TaskRoles roles = before.getOrDefault(id, TaskRoles.NONE);
                    return new TaskAssignor.Candidate(id, id.substring(0, 1), roles, TaskRoles.NONE, all(roles));
                })
                .toList();
        return TaskAssignor.assign(members, tasks, TaskAssignorTest::isStateful, standbys, homes);
    }

    @Test
    void everyAssignmentIsCompleteBalancedAndStable() {
        Random random = new Random(Seeds.one());
        Map<String, TaskRoles> roles = Map.of();
        int rounds = Seeds.rounds(500);
        for (int round = 0; round < rounds; round++) {
            List<String> ids = Stream.generate(() -> (char) ('a' + random.nextInt(4)) + "-" + random.nextInt(3))
                    .limit(1 + random.nextInt(9))
                    .distinct()
                    .sorted()
                    .toList();
            List<Task> tasks = tasks(3, 1 + random.nextInt(6));
            int standbys = random.nextInt(4);
            TaskHomes homes = random.nextBoolean()
                    ? TaskHomes.NONE
                    : new TaskHomes(
                            tasks.stream()
                                    .collect(Collectors.toMap(
                                            task -> task, task -> Character.toString('a' + random.nextInt(5)))),
                            5);

            roles = assign(roles, ids, tasks, standbys, homes);

            check(roles, tasks, standbys);
            assertThat(assign(roles, ids, tasks, standbys, homes)).isEqualTo(roles);
            assertThat(assign(roles, ids, tasks, standbys))
                    .as("after a change of the coordinator")
                    .isEqualTo(roles);
        }
    }

    private static void check(Map<String, TaskRoles> roles, List<Task> tasks, int standbys) {
        assertThat(roles.values().stream().flatMap(one -> one.active().stream()).sorted())
                .isEqualTo(tasks);
        assertThat(roles.values())
                .allMatch(one -> List.of(0, 1).contains(one.active().size() - tasks.size() / roles.size()));
        int processes =
                (int) roles.keySet().stream().map(id -> id.charAt(0)).distinct().count();
        for (Task task : tasks) {
            assertThat(roles.keySet().stream()
                            .filter(id -> all(roles.get(id)).contains(task))
                            .map(id -> id.charAt(0)))
                    .doesNotHaveDuplicates()
                    .hasSize(isStateful(task) ? Math.min(processes, 1 + standbys) : 1);
        }
    }

    @Test
    void aNewMemberGetsAPartOfEachSubtopologyAndOfTheStandbys() {
        List<Task> tasks = tasks(2, 6);
        Map<String, TaskRoles> two = assign(Map.of(), List.of("a", "b"), tasks, 1);

        Map<String, TaskRoles> three = assign(two, List.of("a", "b", "c"), tasks, 1);

        assertThat(two.get("a").active()).containsAll(three.get("a").active());
        assertThat(three.get("c").active()).map(Task::subtopology).containsExactlyInAnyOrder("0", "0", "1", "1");
        assertThat(three.get("c").standby()).isNotEmpty();
    }

    @Test
    void aTaskGoesToItsStandbyOrElseToTheProcessOfThat() {
        Task first = new Task("1", 0);
        Task second = new Task("1", 1);
        Map<String, TaskRoles> before = Map.of("b2", new TaskRoles(Set.of(), Set.of(first, second)));

        Map<String, TaskRoles> after = assign(before, List.of("a", "b1", "b2"), List.of(first, second), 0);

        assertThat(after.get("b2").active()).containsExactly(first);
        assertThat(after.get("b1").active()).containsExactly(second);
    }
}
