package io.minikafka.compatibility;

import static io.minikafka.compatibility.StreamsMember.internal;
import static io.minikafka.compatibility.StreamsMember.reading;
import static io.minikafka.compatibility.StreamsSetup.heartbeatUntil;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;

/** Which topologies a broker accepts, and which tasks and internal topics it derives from them. */
final class StreamsTopologyQuestions {

    private final StreamsSetup setup;
    private final Answers answers;

    StreamsTopologyQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask() throws Exception {
        setup.createTopic("two", 2);
        setup.createTopic("three", 3);
        invalid();
        plans();
        changedTopics();
        changedTopology();
    }

    private void invalid() {
        join("no subtopology");
        join("an invalid name", reading("0", "a b"));
        join("a reserved name", reading("0", "__consumer_offsets"));
        join("a pattern", reading("0").setSourceTopicRegex(List.of("t.*")));
        join("no source", reading("0"));
        join("a topic that is read twice", reading("0", "two"), reading("1", "two"));
        join("an id that is used twice", reading("0", "two"), reading("0", "three"));
        join("a sized changelog", reading("0", "two").setStateChangelogTopics(internal("sized", 2)));
        join("a wrong index", reading("0", "two").setCopartitionGroups(copartitioned(2, 0)));
        join("a repartition topic without a writer", reading("0").setRepartitionSourceTopics(internal("unwritten", 0)));
        join(
                "a cycle",
                reading("0")
                        .setRepartitionSourceTopics(internal("cycle", 0))
                        .setRepartitionSinkTopics(List.of("cycle")));
    }

    private void join(String with, Subtopology... topology) {
        String question = "topology with " + with;
        answers.see(question, () -> setup.member(question, "a", topology).heartbeat());
    }

    private void plans() throws Exception {
        plan(
                "largest",
                reading("0", "two", "three")
                        .setStateChangelogTopics(List.of(new TopicInfo()
                                .setName("largest-log")
                                .setReplicationFactor((short) 1)
                                .setTopicConfigs(List.of(
                                        new KeyValue().setKey("cleanup.policy").setValue("compact"))))));
        plan("derived", writer("derived"), reader("derived", 0));
        plan("fixed", writer("fixed"), reader("fixed", 4));
        plan("following", writer("following"), reader("following", 0, "two").setCopartitionGroups(copartitioned(1, 1)));
        plan(
                "contradicting",
                writer("contradicting"),
                reader("contradicting", 4, "two").setCopartitionGroups(copartitioned(1, 1)));
        plan("unequal", reading("0", "two", "three").setCopartitionGroups(copartitioned(2, 0)));
        plan("missing", reading("0", "missing-source").setStateChangelogTopics(internal("missing-log", 0)));
        setup.createTopic("existing-log", 1);
        plan("existing", writer("existing"), reader("existing", 0));

        StreamsMember refused = setup.member(
                "refused",
                "a",
                reading("0", "two")
                        .setStateChangelogTopics(List.of(new TopicInfo()
                                .setName("refused-log")
                                .setTopicConfigs(List.of(
                                        new KeyValue().setKey("no.such.config").setValue("1"))))));
        heartbeatUntil(() -> refused.last().status().toString().contains("no.such.config"), refused);
        answers.put(
                "a refused internal topic",
                List.of(refused.status(), setup.describe("refused").groupState()));
    }

    private void plan(String group, Subtopology... topology) throws Exception {
        StreamsMember member = setup.member(group, "a", topology);
        member.heartbeat().maybeThrow();
        String plan = "plan " + group;
        answers.put(plan + ": first status", member.status());
        if (member.status().contains(Status.MISSING_INTERNAL_TOPICS)) {
            heartbeatUntil(() -> !member.active().isEmpty(), member);
        }
        member.heartbeat();
        answers.put(plan + ": tasks", List.of(member.active(), member.status()));
        answers.put(plan + ": topics", setup.internalTopics(group));
        answers.see(plan + ": state", () -> setup.describe(group).groupState());
        answers.see(plan + ": subtopologies", () -> setup.subtopologies(group));
    }

    private void changedTopics() throws Exception {
        StreamsMember stateless = setup.member("stateless", "a", reading("0", "late"));
        stateless.heartbeat();
        setup.createTopic("late", 1);
        heartbeatUntil(() -> !stateless.active().isEmpty(), stateless);
        answers.put("a source topic appears", List.of(stateless.active(), stateless.status()));
        StreamsMember stateful = setup.working(
                "stateful", "a", reading("0", "late").setStateChangelogTopics(internal("stateful-log", 0)));
        setup.admin()
                .createPartitions(Map.of("late", NewPartitions.increaseTo(2)))
                .all()
                .get();
        heartbeatUntil(() -> stateless.active().size() == 2 && stateful.active().isEmpty(), stateless, stateful);
        answers.put("a source topic grows", List.of(stateless.status(), stateful.status()));
        setup.admin()
                .createPartitions(Map.of("stateful-log", NewPartitions.increaseTo(2)))
                .all()
                .get();
        setup.createTopic("later", 1);
        setup.working("later", "a", reading("0", "later")); // so the coordinator knows of the change
        stateful.heartbeat();
        answers.put("its changelog grows too", stateful.status());
        StreamsMember newcomer = setup.member(
                "newcomer", "a", reading("0", "late").setStateChangelogTopics(internal("stateful-log", 0)));
        newcomer.heartbeat();
        answers.put("a new group with state on grown topics", newcomer.status());
        setup.admin().deleteTopics(List.of("late")).all().get();
        heartbeatUntil(() -> stateless.active().isEmpty() && !stateless.status().isEmpty(), stateless);
        answers.put("a source topic is deleted", stateless.status());
    }

    private void changedTopology() throws IOException {
        StreamsMember old = setup.working("changed", "a", reading("0", "two"));
        StreamsMember changed = setup.member("changed", "b", reading("0", "three"));
        answers.put("another topology beside a member", changed.heartbeat());
        old.leave();
        answers.put("another topology in an empty group", changed.heartbeat());
    }

    private static Subtopology writer(String group) {
        return reading("0", "three").setRepartitionSinkTopics(List.of(group + "-keys"));
    }

    private static Subtopology reader(String group, int partitions, String... sources) {
        return reading("1", sources)
                .setRepartitionSourceTopics(internal(group + "-keys", partitions))
                .setStateChangelogTopics(internal(group + "-log", 0));
    }

    /** A group of the first so many source topics and repartition topics. */
    private static List<CopartitionGroup> copartitioned(int sources, int repartitioned) {
        List<Short> indexes = List.of((short) 0, (short) 1);
        return List.of(new CopartitionGroup()
                .setSourceTopics(indexes.subList(0, sources))
                .setRepartitionSourceTopics(indexes.subList(0, repartitioned)));
    }
}
