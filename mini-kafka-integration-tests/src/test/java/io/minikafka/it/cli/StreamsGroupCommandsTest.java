package io.minikafka.it.cli;

import static io.minikafka.it.kafka.IdleStreamsApplication.counting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.Admin;
import io.minikafka.admin.GroupDescription;
import io.minikafka.admin.GroupState;
import io.minikafka.admin.GroupType;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.StreamsDescription;
import io.minikafka.admin.StreamsSubtopology;
import io.minikafka.admin.StreamsTask;
import io.minikafka.it.kafka.IdleStreamsApplication;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code groups}, {@code doctor} and the admin client say about streams groups. */
final class StreamsGroupCommandsTest extends CliTestBase {
    private static final String FIRST = "aaaaaaaa-0000-4000-8000-000000000000";
    private static final String SECOND = "bbbbbbbb-0000-4000-8000-000000000000";

    @AfterEach
    void deletesTheGroups() {
        ok(run("groups", "delete", "*", "--yes"));
    }

    @Test
    void aRunningGroupShowsItsTopologyAndTheLagOfItsTasks() throws IOException {
        create("words", 2);
        produce("words", "a\nb\nc\n", "--partition", "1");
        configure("counter", "streams.num.standby.replicas", "1");
        try (IdleStreamsApplication application = start("counter", counting("words"))) {
            application.join(SECOND, "two\u202e");
            application.awaitTasks(2, 2);

            assertThat(out("groups", "describe", "counter"))
                    .containsPattern("^counter: stable, 2 members, .*streams protocol\n")
                    .contains("verdict: unknown: ")
                    .contains("""
                            subtopology 0: 2 tasks, lag 3
                              sources: words
                              repartition sinks: words-repartition
                            subtopology 1: 2 tasks, lag 0
                              repartition sources: words-repartition
                              changelogs: words-changelog
                            """, SECOND + "  two\\u202e:8080")
                    .containsPattern("\n0_1 +3 +(a{8} +- +thread-0|b{8} +- +thread-1)\n")
                    .containsPattern("\n1_0 +0 +(a{8} +b{8}|b{8} +a{8}) ");
            assertThat(out("groups", "describe", "counter", "--json")).contains("\"standbyProcessIds\":[],\"lag\":3");
            assertThat(out("groups", "list")).containsPattern("counter +stable \\(streams\\) +2 +3 ");
            assertThat(doctor())
                    .containsPattern("ok +streams +1 streams group with 4 tasks and lag 3")
                    .contains("counter is stable; subtopology 0 reads words (2 tasks),"
                            + " subtopology 1 reads words-repartition (2 stateful tasks); tasks with lag: 0_1 (3)");
            assertCounter(described("counter"));

            configure("counter", "streams.num.standby.replicas", "2");
            String shortage = "stateful tasks get 1 of 2 standby replicas";
            assertThat(out("groups", "describe", "counter")).contains(shortage, "-> start more instances");
            assertThat(doctor()).containsPattern("WARN +streams +counter: " + shortage);
        }
        assertThat(out("groups", "reset-offsets", "counter", "--to", "latest", "--yes"))
                .contains("keeps its state", "4 offsets changed");
        assertThat(out("groups", "reset-offsets", "counter", "--to", "latest", "--yes", "--json"))
                .hasLineCount(4);
        assertThat(out("groups", "delete", "counter", "--dry-run"))
                .contains("topics of a streams group are not deleted");
    }

    private static void assertCounter(GroupDescription group) {
        assertThat(group.type()).isEqualTo(GroupType.STREAMS);
        StreamsDescription streams = group.streams().orElseThrow();
        assertThat(streams.status()).isEmpty();
        assertThat(streams.processes().get(0).processId()).isEqualTo(FIRST);
        assertThat(streams.processes().get(0).endpoint()).contains("one:8080");
        assertThat(streams.processes().get(0).memberIds()).containsExactly("thread-0");
        StreamsSubtopology reading = streams.subtopologies().get(0);
        assertThat(reading.sourceTopics()).containsExactly("words");
        assertThat(reading.repartitionSinkTopics()).containsExactly("words-repartition");
        assertThat(reading.tasks()).extracting(StreamsTask::lag).containsExactly(0L, 3L);
        StreamsSubtopology storing = streams.subtopologies().get(1);
        assertThat(storing.repartitionSourceTopics()).containsExactly("words-repartition");
        assertThat(storing.changelogTopics()).containsExactly("words-changelog");
        StreamsTask task = storing.tasks().get(0);
        boolean isOnFirst = task.memberId().orElseThrow().equals("thread-0");
        assertThat(task.taskId()).isEqualTo("1_0");
        assertThat(task.processId()).contains(isOnFirst ? FIRST : SECOND);
        assertThat(task.standbyProcessIds()).containsExactly(isOnFirst ? SECOND : FIRST);
    }

    @Test
    void aMissingSourceIsNamedAlsoAfterTheApplicationHasEnded() throws IOException {
        create("views", 1);
        List<Subtopology> topology = counting("clicks");
        topology.get(0).setSourceTopics(List.of("clicks", "views"));
        String remedy = "-> run mini-kafka topics create clicks --partitions N";
        try (IdleStreamsApplication application = start("my app", topology)) {
            application.heartbeat();

            assertThat(out("groups", "describe", "my app"))
                    .contains(
                            "my app: not_ready",
                            "MISSING_SOURCE_TOPICS: source topics are missing: clicks",
                            remedy,
                            "sources: clicks, views");
            assertThat(doctor())
                    .containsPattern("FAIL +streams +my app processes no records: .*clicks")
                    .contains(remedy);
            assertThat(described("my app").state()).isEqualTo(GroupState.NOT_READY);
        }
        assertThat(out("groups", "list")).contains("empty (streams, missing source topics)");
        assertThat(out("groups", "list", "--json")).contains("\"status\":[\"MISSING_SOURCE_TOPICS\"]");
        assertThat(doctor())
                .containsPattern("WARN +streams +my app has no members")
                .contains(remedy, "groups delete 'my app'");

        ok(run("topics", "create", "clicks", "--partitions", "1"));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(doctor()).containsPattern("ok +streams"));
    }

    @Test
    void doctorFailsForAnInternalTopicThatIsWrongOrRefused() throws IOException {
        create("sales", 1);
        create("sales-changelog", 2);
        List<Subtopology> topology = counting("sales");
        topology.get(1)
                .stateChangelogTopics()
                .get(0)
                .setTopicConfigs(List.of(new KeyValue().setKey("retention.ms").setValue("soon")));
        try (IdleStreamsApplication application = start("totals", topology)) {
            assertThat(doctor())
                    .containsPattern("FAIL +streams +totals .*sales-changelog has 2 .*\n.*do not add partitions");

            ok(run("topics", "delete", "sales-changelog", "--yes"));

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                application.heartbeat();
                assertThat(doctor()).containsPattern("FAIL +streams +totals .*retention.ms");
            });
        }
    }

    @Test
    void theInitialDelayIsNoProblem() throws IOException {
        create("ticks", 1);
        configure("patient", "streams.initial.rebalance.delay.ms", "600000");
        try (IdleStreamsApplication application =
                start("patient", List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("ticks"))))) {
            application.heartbeat();

            GroupDescription group = described("patient");
            assertThat(group.state()).isEqualTo(GroupState.ASSIGNING);
            assertThat(group.streams().orElseThrow().status().get(0).code()).isEqualTo("ASSIGNMENT_DELAYED");
            assertThat(doctor()).containsPattern("ok +streams");
        }
    }

    @Test
    void aTopicOnWhichAGroupDependsGrowsOnlyWithForce() throws IOException {
        List<String> guarded = List.of("bids", "bids-repartition", "bids-changelog", "lots");
        guarded.forEach(topic -> create(topic, 1));
        create("stateless", 1);
        List<Subtopology> topology = new ArrayList<>(counting("bids"));
        topology.add(new Subtopology().setSubtopologyId("2").setSourceTopics(List.of("stateless")));
        topology.add(new Subtopology()
                .setSubtopologyId("3")
                .setSourceTopics(List.of("lots"))
                .setStateChangelogTopics(List.of(new TopicInfo().setName("lots-changelog"))));
        start("auction", topology).close();

        for (String topic : guarded) {
            Ran refused = run("topics", "grow", topic, "-p", "2");
            assertThat(refused.status()).isEqualTo(1);
            assertThat(refused.err()).contains("streams group auction", "away from their state", "--force");
        }
        assertThat(run("topics", "grow", "bids", "-p", "2", "--dry-run").status())
                .isEqualTo(1);
        ok(run("topics", "grow", "stateless", "-p", "2"));
        assertThat(out("topics", "grow", "bids", "-p", "2", "--force")).contains("2 partitions, before 1");
    }

    private static IdleStreamsApplication start(String group, List<Subtopology> topology) throws IOException {
        configure(group, "streams.session.timeout.ms", "300000");
        IdleStreamsApplication application =
                new IdleStreamsApplication(URI.create("//" + address()).getPort(), group, topology);
        application.join(FIRST, "one");
        return application;
    }

    private static void configure(String group, String name, String value) {
        ok(run("configs", "set", "--group", group, name + "=" + value));
    }

    private static String out(String... args) {
        return ok(run(args)).out();
    }

    private static String doctor() {
        return run("doctor", "--timeout", "60").out();
    }

    private static GroupDescription described(String group) {
        try (Admin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", address()))) {
            return admin.describeGroup(group).join();
        }
    }
}
