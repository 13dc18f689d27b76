package io.minikafka.broker.group;

import static io.minikafka.broker.feature.streams.core.TestTopologies.COUNTING;
import static io.minikafka.broker.feature.streams.core.TestTopologies.topology;
import static io.minikafka.broker.group.GroupHarness.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.streams.StreamsGroups;
import io.minikafka.broker.feature.streams.StreamsHeartbeat;
import io.minikafka.broker.feature.streams.StreamsView;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.security.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A streams group whose clock stands still. The topics {@code orders} and {@code counts} have four partitions. */
abstract class StreamsTestBase {
    final TestLiveSettings settings = new TestLiveSettings();
    final GroupHarness harness = new GroupHarness(settings);
    final List<List<ManagedTopic>> requested = new ArrayList<>();
    final CompletableFuture<Optional<String>> creation = new CompletableFuture<>();

    @BeforeEach
    void createChangelog() {
        harness.setTopic("counts", 4);
    }

    TestStreamThread joined(String id) {
        return joined(id, COUNTING);
    }

    TestStreamThread joined(String id, Topology topology) {
        TestStreamThread thread = new TestStreamThread(id);
        thread.topology = topology;
        beat(thread);
        return thread;
    }

    StreamsHeartbeat.Result beat(TestStreamThread thread) {
        thread.take(GroupHarness.outcome(new StreamsGroups(harness.coordinator)
                .heartbeat(GROUP, thread.request(), new TestConnection(), topics -> {
                    requested.add(topics);
                    return creation;
                })));
        return thread.last;
    }

    /** Completes the last assignment, reports it, and returns the next one. */
    TaskRoles confirm(TestStreamThread thread) {
        thread.reconcile();
        thread.reconcile();
        beat(thread);
        return thread.target;
    }

    void settle(TestStreamThread... threads) {
        for (int round = 0; round < 5; round++) {
            Stream.of(threads).forEach(this::confirm);
        }
        assertThat(harness.described().state).isEqualTo("stable");
    }

    void leave(TestStreamThread thread) {
        thread.epoch = MemberHeartbeat.LEAVE;
        beat(thread);
    }

    StreamsView view() {
        return new StreamsGroups(harness.coordinator)
                .describe(Access.BROKER, List.of(GROUP))
                .join()
                .get(0)
                .group()
                .orElseThrow();
    }
}
