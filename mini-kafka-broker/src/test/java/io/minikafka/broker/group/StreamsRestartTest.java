package io.minikafka.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.streams.core.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tasks return to the processes that have their state. Each letter is one thread of the process with that name. */
final class StreamsRestartTest extends StreamsTestBase {
    private final List<TestStreamThread> running = new ArrayList<>();
    private int started;

    @BeforeEach
    void useTwelveTasks() {
        harness.recreateTopic("orders", 12);
        harness.recreateTopic("counts", 12);
    }

    @ParameterizedTest
    @CsvSource({"abc, cba, 0", "abc, bca, 1", "aabbcc, cbacba, 0", "abcde, edcba, 0"})
    void anApplicationThatRestartsInAnotherOrderKeepsItsTasks(String first, String second, int standbys) {
        settings.standbys = standbys;
        start(first);
        Map<Task, String> before = processes();

        stop(running.size());
        start(second);

        assertThat(processes()).hasSize(12).isEqualTo(before);
    }

    @Test
    void aRollingRestartKeepsTheTasks() {
        start("abc");
        Map<Task, String> before = processes();

        for (String process : List.of("a", "b", "c")) {
            stop(1);
            start(process);

            assertThat(processes()).isEqualTo(before);
        }
    }

    @Test
    void theAssignmentOfASmallerGroupCountsAfterTenMinutes() {
        start("abcd");
        stop(2);
        for (int seconds = 0; seconds < 600; seconds += 10) {
            harness.clock.advanceMs(10_000);
            running.forEach(this::beat);
        }
        Map<Task, String> before = processes();

        stop(2);
        start("dc");

        assertThat(processes()).isEqualTo(before);
    }

    private void start(String threads) {
        for (int i = 0; i < threads.length(); i++) {
            running.add(joined(threads.charAt(i) + "-" + started++));
            settle(running.toArray(TestStreamThread[]::new));
        }
    }

    /** The oldest threads stop one by one, and the others take over each time. */
    private void stop(int threads) {
        for (int i = 0; i < threads; i++) {
            leave(running.remove(0));
            if (!running.isEmpty()) {
                settle(running.toArray(TestStreamThread[]::new));
            }
        }
    }

    private Map<Task, String> processes() {
        Map<Task, String> processes = new HashMap<>();
        running.forEach(thread -> thread.target.active().forEach(task -> processes.put(task, thread.process)));
        return processes;
    }
}
