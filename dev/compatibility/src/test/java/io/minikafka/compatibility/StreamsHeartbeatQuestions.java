package io.minikafka.compatibility;

import static io.minikafka.compatibility.StreamsMember.internal;
import static io.minikafka.compatibility.StreamsMember.reading;
import static io.minikafka.compatibility.StreamsSetup.await;
import static io.minikafka.compatibility.StreamsSetup.heartbeatUntil;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;

/** The errors, statuses and assignments in the responses to StreamsGroupHeartbeat. */
final class StreamsHeartbeatQuestions {
    private static final String TOPIC = "beats";

    private final StreamsSetup setup;
    private final Answers answers;

    StreamsHeartbeatQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask() throws Exception {
        setup.createTopic(TOPIC, 2);
        joins();
        heartbeats();
        shutdown();
        configs();
        endpoints();
    }

    private void joins() {
        join("an empty group id", request -> request.setGroupId(""));
        join("an empty member id", request -> request.setMemberId(""));
        join("an empty instance id", request -> request.setInstanceId(""));
        join("an instance id", request -> request.setInstanceId("static"));
        join("an empty rack", request -> request.setRackId(""));
        join("no rebalance timeout", request -> request.setRebalanceTimeoutMs(-1));
        join("no topology", request -> request.setTopology(null));
        join("no task list", request -> request.setActiveTasks(null));
        join("a task", request -> request.setActiveTasks(task("0", 0)));
        join("task offsets", request -> request.setTaskOffsets(List.of()));
        join("topology epoch 1", request -> request.topology().setEpoch(1));
    }

    private void join(String with, Consumer<StreamsGroupHeartbeatRequestData> change) {
        answers.see("join with " + with, () -> member("join with " + with, "a").heartbeat(change));
    }

    private void heartbeats() throws IOException {
        StreamsMember first = member("first", "a");
        first.heartbeat();
        answers.put(
                "the first response",
                List.of(
                        first.epoch(),
                        first.status(),
                        first.active(),
                        first.last().warmupTasks()));
        first.heartbeat();
        answers.put("a response without news", first.last().duplicate().setEndpointInformationEpoch(0));
        answers.put("leave", List.of(first.leave(), first.epoch(), first.status()));
        answers.put("leave again", first.leave());

        heartbeat("an unknown group", request -> request.setGroupId("none"));
        heartbeat("an unknown member", request -> request.setMemberId("nobody"));
        heartbeat("a later epoch", request -> request.setMemberEpoch(99));
        heartbeat("an epoch that the member never had", request -> request.setMemberEpoch(1));
        heartbeat("epoch -2", request -> request.setMemberEpoch(-2));
        heartbeat("epoch -3", request -> request.setMemberEpoch(-3));
        heartbeat("a topology", request -> request.setTopology(new StreamsGroupHeartbeatRequestData.Topology()));
        heartbeat("two task lists", request -> request.setStandbyTasks(null));
        heartbeat("a warm-up task", request -> request.setWarmupTasks(task("0", 0)));
        heartbeat("a task of an unknown subtopology", request -> request.setActiveTasks(task("9", 0)));
        heartbeat("a task of an unknown partition", request -> request.setActiveTasks(task("0", 9)));
    }

    private void heartbeat(String with, Consumer<StreamsGroupHeartbeatRequestData> change) throws IOException {
        String question = "heartbeat with " + with;
        answers.put(question, setup.working(question, "a", reading("0", TOPIC)).heartbeat(change));
    }

    private void shutdown() throws IOException {
        StreamsMember staying = member("shutdown", "a");
        StreamsMember failing = member("shutdown", "b");
        heartbeatUntil(() -> !failing.active().isEmpty(), staying, failing);
        failing.heartbeat(request -> request.setMemberEpoch(-1).setShutdownApplication(true));
        answers.put("shutdown: another member", List.of(staying.heartbeat(), staying.status()));
        StreamsMember late = member("shutdown", "c");
        answers.put("shutdown: a new member", List.of(late.heartbeat(), late.status()));
        staying.leave();
        late.leave();
        StreamsMember next = member("shutdown", "d");
        answers.put("shutdown: after all have left", List.of(next.heartbeat(), next.status()));
        next.heartbeat(request -> request.setShutdownApplication(true));
        answers.put("shutdown: the member that asks", next.status());
    }

    private void configs() throws Exception {
        setup.configure("delayed", "streams.initial.rebalance.delay.ms", "600000");
        Subtopology stateful = reading("0", TOPIC).setStateChangelogTopics(internal("standbys-changelog", 0));
        StreamsMember one = setup.working("standbys", "a", stateful);
        StreamsMember other = setup.member("standbys", "b", stateful);
        other.heartbeat();
        answers.put("state while tasks move", setup.describe("standbys").groupState());
        answers.put("interval while tasks move", other.last().heartbeatIntervalMs());
        setup.configure("standbys", "streams.num.standby.replicas", "2");
        setup.configure("standbys", "streams.heartbeat.interval.ms", "7000");
        heartbeatUntil(
                () -> one.standby().size() == 1
                        && other.standby().size() == 1
                        && other.active().size() == 1
                        && other.last().heartbeatIntervalMs() == 7000,
                one,
                other);
        answers.put(
                "standbys of two processes",
                List.of(one.standby().equals(other.active()), other.standby().equals(one.active())));
        other.leave();
        heartbeatUntil(() -> one.standby().isEmpty(), one);
        answers.put("active tasks when a standby is promoted", one.active().size());

        StreamsMember delayed = member("delayed", "a");
        answers.put(
                "initial delay",
                List.of(
                        delayed.heartbeat(),
                        delayed.status(),
                        delayed.active(),
                        setup.describe("delayed").groupState()));
    }

    private void endpoints() throws IOException {
        StreamsMember one = member("endpoints", "a");
        StreamsMember other = member("endpoints", "b");
        Consumer<StreamsGroupHeartbeatRequestData> process = request -> request.setProcessId("shared")
                .setUserEndpoint(new Endpoint().setHost("localhost").setPort(1));
        await().until(() -> {
            one.heartbeat(process);
            other.heartbeat(process);
            return !other.active().isEmpty();
        });
        one.heartbeat(process);
        answers.put(
                "endpoints of two threads",
                one.last().partitionsByUserEndpoint().stream()
                        .map(entry -> entry.activePartitions().toString())
                        .sorted()
                        .toList());
    }

    private StreamsMember member(String group, String id) {
        return setup.member(group, id, reading("0", TOPIC));
    }

    private static List<TaskIds> task(String subtopology, int partition) {
        return List.of(new TaskIds().setSubtopologyId(subtopology).setPartitions(List.of(partition)));
    }
}
