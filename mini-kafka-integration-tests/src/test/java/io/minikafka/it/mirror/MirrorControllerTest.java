package io.minikafka.it.mirror;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static io.minikafka.it.BrokerTestBase.fetchJson;
import static io.minikafka.it.BrokerTestBase.latestOffset;
import static io.minikafka.it.BrokerTestBase.produceJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the mirror controller does with topics, configs and offsets, and how a mirror ends. The source is one of ours. */
@Tag("quick")
final class MirrorControllerTest extends MirrorTestBase {
    @Test
    void aPromotionCopiesTheLastRecordsAndOffsetsAndMakesTheTopicsWritable() throws IOException {
        assertThat(create().get("topics").toString()).isEqualTo("[\"orders\"]");
        awaitOrders();
        alter("pause", "");
        produceJson(there, "orders", 0, "d");
        commit(there, "billing", 4);

        alter("promote", "");
        awaitMirror("/state", "PROMOTED");

        assertThat(committed("billing").get("offset").asLong()).isEqualTo(4);
        assertThat(committed("billing").get("metadata").asText()).isEqualTo("m");
        assertThat(committed("billing").has("leaderEpoch")).isFalse();
        produceJson(here, "orders", 0, "e");
        assertThat(BrokerTestBase.values(fetchJson(here, "orders", 0, 0))).containsExactly("a", "b", "c", "d", "e");
        alter("promote", "");
        assertThat(error(here.call("alterMirror", "{name:'move',action:'resume'}")))
                .contains("PROMOTED");
        alter("delete", "");
        assertThat(mirror().isMissingNode()).isTrue();
    }

    @Test
    void theDurabilityOfATopicIsCopied() throws IOException {
        there.call(
                        "alterConfigs",
                        "{topics:[{name:'orders',set:{'flush.policy':'interval','min.insync.replicas':'2'}}]}")
                .result();
        create();
        awaitOrders();

        alter("promote", "");
        awaitMirror("/state", "PROMOTED");

        assertThat(List.of(config("flush.policy"), config("flush.ms"), config("min.insync.replicas")))
                .containsExactly("interval", "10", "2");
    }

    @Test
    @Tag("slow")
    void topicsPartitionsAndConfigsFollowTheSourceAlsoAfterARestart() throws IOException {
        createTopic(there, "old", 1);
        there.call("alterConfigs", "{topics:[{name:'orders',set:{'unclean.leader.election.enable':'true'}}]}")
                .result();
        create();
        awaitOrders();
        assertThat(List.of(config("max.message.bytes"), config("retention.ms"))).containsExactly("5000", "999999999");
        awaitMirror(
                "/warnings",
                "config unclean.leader.election.enable is not copied; set it here if these topics need it: orders");
        here.close();
        target.close();
        startTarget();

        there.call("alterConfigs", "{topics:[{name:'orders',set:{'max.message.bytes':'6000'}}]}")
                .result();
        there.call("createPartitions", "{topics:[{name:'orders',partitions:2}]}")
                .result();
        there.call("deleteTopics", "{topics:['old']}").result();
        createTopic(there, "__private", 1);
        createTopic(there, "fresh", 1);

        eventually(
                () -> assertThat(config("max.message.bytes")).isEqualTo("6000")); // nobody has asked for the mirror yet
        awaitMirror("/topics", "\"name\":\"fresh\",\"state\":\"COPYING\"");
        awaitMirror("/topics", "\"name\":\"orders\",\"state\":\"COPYING\",\"partitions\":2");
        awaitMirror("/topics", "\"name\":\"old\",\"state\":\"DELETED_AT_SOURCE\"");
        assertThat(mirror().get("topics").findValuesAsText("name"))
                .containsExactly("__private", "fresh", "old", "orders");
        alter("promote", "");
        awaitMirror("/state", "PROMOTED");
    }

    @Test
    void onlyAnEmptyTopicHereIsTakenOver() throws IOException {
        createTopic(here, "orders", 1);
        for (String topic : List.of("used", "wide")) {
            createTopic(there, topic, 1);
            produceJson(there, topic, 0, "theirs");
        }
        createTopic(here, "wide", 2);
        createTopic(here, "used", 1);
        produceJson(here, "used", 0, "ours");

        JsonNode created = create();

        assertThat(created.get("topics").toString()).isEqualTo("[\"orders\"]");
        assertThat(created.get("warnings").toString())
                .contains("used is not copied: it has had records", "wide is not copied: it has 2 partitions");
        awaitOrders();
        awaitMirror("/warnings", "used is not copied");
        assertThat(create("other", source, ",topicPattern:'ord.*'")
                        .result()
                        .get("warnings")
                        .toString())
                .contains("belongs to mirror move")
                .doesNotContain("used");
        produceJson(here, "used", 0, "more");
        assertThat(BrokerTestBase.values(fetchJson(here, "used", 0, 0))).containsExactly("ours", "more");
        assertThat(BrokerTestBase.values(fetchJson(here, "orders", 0, 0))).containsExactly("a", "b", "c");
    }

    @Test
    void offsetsStayWithinOurLogAndLeaveGroupsAloneThatHaveMoved() throws IOException {
        create();
        awaitOrders();
        here.call(
                        "consumerGroupHeartbeat",
                        "{groupId:'active',memberId:'m1',memberEpoch:0,rebalanceTimeoutMs:60000,subscribedTopics:['orders']}")
                .result();
        commit(here, "moved", 3);
        commit(there, "moved", 1);
        commit(there, "active", 2);
        commit(there, "rewound", 2);
        commit(there, "beyond", 1_000);
        nudge();
        awaitOffset("beyond", 3);
        awaitOffset("rewound", 2);
        awaitMirror("/warnings", "group active has members here");
        awaitMirror("/warnings", "group moved is further here");

        commit(there, "rewound", 1);
        nudge();
        awaitOffset("rewound", 1);

        awaitOffset("moved", 3);
        awaitOffset("active", -1);
        assertThat(mirror().get("offsetsCopiedMs").asLong()).isPositive();
        long written = latestOffset(here, "__consumer_offsets", 0);
        awaitRound();
        assertThat(latestOffset(here, "__consumer_offsets", 0))
                .as("nothing changed, so nothing is written")
                .isEqualTo(written);
    }

    @Test
    void manyGroupsAreCopiedAndTheirWarningsAreCut() throws IOException {
        create();
        awaitOrders();
        for (int group = 0; group < 160; group++) {
            if (group < 55) {
                commit(here, "g" + group, 3);
            }
            commit(there, "g" + group, 2);
        }
        nudge();

        awaitOffset("g99", 2); // the last by name
        awaitMirror("/warnings", "there are 5 more warnings");
        assertThat(mirror().get("warnings")).hasSize(51);
    }

    @Test
    void aPromotionSaysWhatItWaitsForAndForceEndsIt() throws IOException {
        create();
        awaitOrders();
        alter("pause", "");
        there.call("deleteTopics", "{topics:['orders']}").result();
        createTopic(there, "orders", 1);

        alter("promote", "");
        awaitMirror("/waitingFor", "partition orders-0 is stopped");
        alter("resume", "");
        assertThat(mirror().get("state").asText()).isEqualTo("RUNNING");
        source.close();

        alter("promote", "");
        awaitMirror("/waitingFor", "127.0.0.1");

        assertThat(alter("promote", ",force:true").get("warnings").toString()).contains("was last reached");
        awaitMirror("/state", "PROMOTED");
        assertThat(mirror().get("forced").asBoolean()).isTrue();
        produceJson(here, "orders", 0, "d");
    }

    @Test
    void theTopicsOfADeletedMirrorStayAsOrdinaryOnes() throws IOException {
        create();
        awaitOrders();

        alter("delete", "");

        eventually(() -> assertThat(mirror().isMissingNode()).isTrue());
        produceJson(here, "orders", 0, "d");
        assertThat(BrokerTestBase.values(fetchJson(here, "orders", 0, 0))).containsExactly("a", "b", "c", "d");
    }

    @Test
    void mistakesAreToldAtOnceAndChangeNothing() throws IOException {
        assertThat(error(create("move", target, ""))).contains("this cluster itself");
        assertThat(error(create("no name", source, ""))).contains("no name");
        assertThat(error(create("move", source, ",topicPattern:'('"))).contains("no regular expression");
        assertThat(error(create("move", source, ",acls:true"))).contains("authorization");
        assertThat(error(create("move", source, ",sourceConfig:{'security.protocol':'TLS'}")))
                .contains("security.protocol");
        assertThat(error(create("move", source, ",sourceConfig:'hunter2'")))
                .contains("sourceConfig")
                .doesNotContain("hunter2");
        assertThat(error(here.call("alterMirror", "{name:'move',action:'pause'}")))
                .contains("RESOURCE_NOT_FOUND");
        assertThat(mirror().isMissingNode()).isTrue();

        assertThat(create("move", source, ",topicPattern:'ord'")
                        .result()
                        .get("warnings")
                        .toString())
                .contains("no topic whose whole name matches ord");
        assertThat(error(create("move", source, ""))).contains("already exists");
        assertThat(error(here.call("alterMirror", "{name:'move',action:'pause',force:true}")))
                .contains("force with PROMOTE");
        assertThat(error(here.call(
                        "alterMirror",
                        "{name:'move',action:'resume',bytesPerSecond:5,sourceConfig:{'security.protocol':'TLS'}}")))
                .contains("security.protocol");
        assertThat(mirror().get("bytesPerSecond").asLong()).isZero();
        alter("resume", ",bytesPerSecond:5000");
        assertThat(mirror().get("bytesPerSecond").asLong()).isEqualTo(5000);
    }

    @Test
    @Tag("slow")
    void inAClusterAnyBrokerDescribesAndTheNextOneTakesControl() throws IOException {
        createTopic(there, "empty", 3);
        try (TestCluster cluster = TestCluster.start(folder.resolve("cluster"), 3)) {
            here.close();
            here = connect(cluster.broker(3));
            createTopic(here, "empty", 3);
            create();
            awaitOrders();
            awaitMirror("/topics", "\"name\":\"empty\",\"state\":\"COPYING\"");

            for (String group : List.of("a", "b", "c", "deleted")) {
                commit(there, group, 3);
            }
            awaitRound();

            alter("pause", "");
            cluster.stop(1);
            for (String group : List.of("a", "b", "c")) {
                commit(there, group, 2);
            }
            deleteGroup(there, "deleted");
            alter("promote", "");
            awaitMirror("/state", "PROMOTED");

            for (String group : List.of("a", "b", "c")) {
                assertThat(here.call("offsetFetch", "{forward:true,groupId:'" + group + "'}")
                                .result()
                                .at("/partitions/0/offset")
                                .asLong())
                        .isEqualTo(2);
            }
            assertThat(here.call("offsetFetch", "{forward:true,groupId:'deleted'}")
                            .result()
                            .get("partitions"))
                    .isEmpty();
            produceJson(here, "orders", 0, "d");
        }
    }
}
