package io.minikafka.it.mirror;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static io.minikafka.it.BrokerTestBase.latestOffset;
import static io.minikafka.it.BrokerTestBase.produceJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the offsets and configs of consumer groups follow the source of a mirror. */
@Tag("long")
final class MirroredGroupsTest extends MirrorTestBase {
    private static final String SESSION = "consumer.session.timeout.ms";

    private void copy(long offset, String... groups) throws IOException {
        for (String group : groups) {
            commit(there, group, offset);
        }
        create();
        for (String group : groups) {
            awaitOffset(group, offset);
        }
    }

    /** Commits as the mirror of earlier releases did: as a client without a leader epoch. */
    private void commitWithoutEpoch(String group, long offset) throws IOException {
        String params = "{groupId:'" + group + "',partitions:[{" + ORDERS + ",offset:" + offset + ",metadata:'m'}]}";
        assertThat(here.call("offsetCommit", params).result().toString()).doesNotContain("error");
    }

    @Test
    void aGroupThatIsRewoundOrDeletedWhileTheMirrorIsDownFollows() throws Throwable {
        copy(3, "rewound", "deleted", "again");

        restartTarget(() -> {
            commit(there, "rewound", 1);
            deleteGroup(there, "deleted");
            deleteGroup(there, "again");
            commit(there, "again", 1);
        });
        promote("");

        awaitOffset("rewound", 1);
        awaitOffset("again", 1);
        assertThat(here.call("listGroups", "{}").result().findValuesAsText("groupId"))
                .containsExactly("again", "rewound");
    }

    @Test
    void anOffsetThatIsSetHereIsKeptAndHoldsUpAPromotionUntilOneSideIsDeleted() throws Throwable {
        copy(2, "lowered", "moved");
        commitWithoutEpoch("lowered", 1);
        commitWithoutEpoch("moved", 3);
        restartTarget(() -> {});

        assertHoldsUpAPromotion("group lowered has its own offsets here");
        awaitOffset("lowered", 1);
        deleteGroup(here, "lowered");
        assertHoldsUpAPromotion("group moved is further here");
        deleteGroup(there, "moved");
        promote("");

        awaitOffset("lowered", 2);
        awaitOffset("moved", 3);
    }

    /** Many consumers commit only after they have got records. */
    @Test
    void aGroupThatHasMovedHereWithoutACommitKeepsItsOffsetsWhenTheSourceDeletesIt() throws IOException {
        copy(3, "quiet");
        String member = "{groupId:'quiet',memberId:'m1',memberEpoch:";
        here.call("consumerGroupHeartbeat", member + "0,rebalanceTimeoutMs:60000,subscribedTopics:['orders']}")
                .result();
        here.call("consumerGroupHeartbeat", member + "-1}").result();

        deleteGroup(there, "quiet");
        awaitRound();

        assertThat(committed("quiet").path("offset").asLong(-1)).isEqualTo(3);
        assertHoldsUpAPromotion("group quiet has had members here, and the source no longer has its offset");
        commitWithoutEpoch("quiet", 3);
        promote("");
    }

    @Test
    void theCoordinatorRefusesAWriteThatIsOutdated() throws IOException {
        copy(2, "billing");
        alter("pause", "");
        JsonNode stored =
                new ObjectMapper().readTree(folder.resolve("target/topics.json").toFile());
        long changedMs = stored.findPath("changedMs").asLong();
        String write = "{action:'write',mirror:'move',groupId:'billing',partitions:[{" + ORDERS + ",topicId:'"
                + committed("billing").get("topicId").asText() + "',offset:1,metadata:'',leaderEpoch:0}],";

        assertThat(error(here.call("mirrorOffsets", write + "brokerId:1,changedMs:" + (changedMs - 1) + "}")))
                .contains("has changed meanwhile");
        assertThat(error(here.call("mirrorOffsets", write + "brokerId:2,changedMs:" + changedMs + "}")))
                .contains("another broker");
        commitWithoutEpoch("billing", 3);
        assertThat(error(here.call("mirrorOffsets", write + "brokerId:1,changedMs:" + changedMs + "}")))
                .contains("a client has just used");

        awaitOffset("billing", 3);
    }

    /** An offset that is committed before its topic is mirrored has no origin, as those of earlier releases. */
    @Test
    void anOffsetOfAnEarlierReleaseFollowsOnceItAgreesAndIsNeverGuessedAt() throws IOException {
        createTopic(here, "orders", 1);
        for (String group : List.of("same", "rewound", "unknown")) {
            commitWithoutEpoch(group, 3);
        }
        commit(there, "same", 3);
        commit(there, "rewound", 1);
        create();
        awaitOrders();

        assertHoldsUpAPromotion("group rewound is further here than at the source in orders-0, and an earlier release");
        assertThat(mirror().get("obstacles").toString())
                .contains("group unknown")
                .doesNotContain("group same");
        awaitOffset("unknown", 3);
        commit(there, "same", 2);
        deleteGroup(here, "rewound");
        commitWithoutEpoch("unknown", 3);
        promote("");

        awaitOffset("same", 2);
        awaitOffset("rewound", 1);
        awaitOffset("unknown", 3);
    }

    @Test
    void anOffsetDoesNotAdvanceBeforeTheRecordsOfOtherTopicsAreHere() throws IOException {
        createTopic(there, "output", 1);
        copy(1, "streams");
        alter("resume", ",bytesPerSecond:1000");
        for (int i = 0; i < 50; i++) {
            produceJson(there, "output", 0, "x".repeat(10_000));
        }
        commit(there, "streams", 3);

        awaitMirror("/missing", "the offsets of group streams wait for records");
        assertThat(committed("streams").get("offset").asLong()).isEqualTo(1);
        alter("resume", ",bytesPerSecond:0");

        awaitOffset("streams", 3);
        assertThat(latestOffset(here, "output", 0)).isEqualTo(50);
    }

    @Test
    void aGroupThatHasNotReadWhatSinceLeavesOutHoldsUpAPromotion() throws IOException {
        commit(there, "slow", 1);
        create("move", source, ",sinceMs:" + (System.currentTimeMillis() + 1)).result();

        assertHoldsUpAPromotion(
                "group slow has not read the records of orders-0 that mini-kafka mirror create --since has left out");
        commit(there, "slow", 3);
        promote("");
    }

    @Test
    void configsFollowUntilTheyAreChangedHere() throws Throwable {
        createTopic(there, "other", 1);
        there.call("offsetCommit", "{groupId:'elsewhere',partitions:[{topic:'other',partition:0,offset:0}]}")
                .result();
        for (String group : List.of("follows", "unset", "own", "elsewhere")) {
            setGroupConfigs(there, group, "set:{'" + SESSION + "':'50000','streams.num.standby.replicas':'2'}");
        }
        create("move", source, ",topicPattern:'orders'").result();
        awaitRound();
        assertThat(config("groups:['own']", "streams.num.standby.replicas")).isEqualTo("2");
        setGroupConfigs(here, "own", "set:{'" + SESSION + "':'52000'}");

        restartTarget(() -> {
            setGroupConfigs(there, "follows", "set:{'" + SESSION + "':'51000'}");
            setGroupConfigs(there, "unset", "unset:['" + SESSION + "','streams.num.standby.replicas']");
        });

        assertHoldsUpAPromotion("group own has " + SESSION + "=52000 here and 50000 at the source");
        assertThat(config("groups:['follows']", SESSION)).isEqualTo("51000");
        assertThat(config("groups:['unset']", "streams.num.standby.replicas")).isEqualTo("0");
        assertThat(config("groups:['elsewhere']", "streams.num.standby.replicas"))
                .isEqualTo("0");
    }
}
