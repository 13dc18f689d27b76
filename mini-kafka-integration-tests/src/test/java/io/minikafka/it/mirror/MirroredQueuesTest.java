package io.minikafka.it.mirror;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static io.minikafka.it.BrokerTestBase.fetchJson;
import static io.minikafka.it.BrokerTestBase.produceJson;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import io.minikafka.it.TestBroker;
import io.minikafka.it.compatibility.KafkaClients;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues survive a move and a failover. */
@Tag("long")
final class MirroredQueuesTest extends MirrorTestBase {
    private static final String REPEATS_ONE = "queue mail may repeat jobs that were finished at the source: up to 1";

    @BeforeEach
    void createAQueue() throws IOException {
        createTopic(there, "jobs", 1, "{'retention.consumed.by':'mail,idle'}");
        createTopic(there, "dlq.jobs", 1, "{'errors.deadletterqueue.group.enable':'true'}");
        setGroupConfigs(
                there, "mail", "set:{'share.delay.enable':'true','errors.deadletterqueue.topic.name':'dlq.jobs'}");
        for (String job : List.of("a", "b", "c", "d")) {
            produceJson(there, "jobs", 0, job);
        }
        Map<String, String> receipts = QueueCalls.receive(there, "mail", 2);
        QueueCalls.accept(there, "mail", receipts.values().toArray(String[]::new));
    }

    private void awaitStart(String group, long offset) {
        eventually(() -> assertThat(here.call("describeQueues", "{groups:['" + group + "']}")
                        .result()
                        .findPath("startOffset")
                        .asLong(-1))
                .isEqualTo(offset));
    }

    private void reset(RawClient client, String group, long offset) throws IOException {
        String params = "{share:true,groupId:'" + group + "',partitions:[{topic:'jobs',partition:0,to:{offset:" + offset
                + "}}]}";
        assertThat(client.call("alterOffsets", params).result().findValues("error"))
                .isEmpty();
    }

    @Test
    void afterAFailoverWorkersGetTheUnfinishedJobsUnderTheSameRules() throws IOException {
        setGroupConfigs(there, "never", "set:{'share.auto.offset.reset':'earliest'}");
        create();
        awaitStart("mail", 2);
        source.close();

        promote(",force:true");
        target.state().retention().deleteFinishedJobsNow().join();
        here.call(
                        "produce",
                        "{partitions:[{topic:'jobs',partition:0,records:[{value:'later',headers:[{key:'x-delay',value:'3600000'}]},{value:'e'}]}]}")
                .result();

        Map<String, String> receipts = QueueCalls.receive(here, "mail", 3);
        assertThat(receipts).containsOnlyKeys("c", "d", "e");
        here.call("acknowledge", "{group:'mail',reject:['" + receipts.get("c") + "']}")
                .result();
        eventually(() -> assertThat(BrokerTestBase.values(fetchJson(here, "dlq.jobs", 0, 0)))
                .startsWith("c"));
        for (String withoutAWorkerSoFar : List.of("idle", "never")) {
            assertThat(QueueCalls.receive(here, withoutAWorkerSoFar, 4)).containsOnlyKeys("a", "b", "c", "d");
        }
    }

    @Test
    void aQueueThatIsUsedHereLosesItsDeadLetterUserWithTheSource() throws IOException {
        source.state()
                .groupChanges()
                .alterIfUnchanged(
                        "mail",
                        Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "dlq.jobs"),
                        Map.of(GroupConfigs.DEAD_LETTER_USER, "127.0.0.1 User:ann"),
                        Set.of())
                .join();
        create();
        awaitStart("mail", 2);
        awaitRound();
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 2).get("c"));
        assertThat(folder.resolve("target/topics.json")).content().contains("User:ann");

        setGroupConfigs(there, "mail", "set:{'errors.deadletterqueue.topic.name':'dlq.jobs'}");

        eventually(
                () -> assertThat(folder.resolve("target/topics.json")).content().doesNotContain("User:ann"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wholeRecordsAreOnlyTurnedOffForADeadLetterTopicThatStaysOnlyHere(boolean before) throws IOException {
        setGroupConfigs(there, "mail", "set:{'" + GroupConfigs.COPY_RECORD + "':'" + before + "'}");
        create();
        awaitStart("mail", 2);
        awaitRound();
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 2).get("c"));

        setGroupConfigs(
                there,
                "mail",
                "unset:['%s'],set:{'%s':'%s','share.delay.enable':'false'}"
                        .formatted(GroupConfigs.DEAD_LETTER_TOPIC, GroupConfigs.COPY_RECORD, !before));

        eventually(() ->
                assertThat(config("groups:['mail']", "share.delay.enable")).isEqualTo("false"));
        assertThat(config("groups:['mail']", GroupConfigs.DEAD_LETTER_TOPIC)).isEqualTo("dlq.jobs");
        assertThat(config("groups:['mail']", GroupConfigs.COPY_RECORD)).isEqualTo("false");
    }

    @Test
    void onlyAForcedPromotionRepeatsFinishedJobs() throws IOException {
        QueueCalls.accept(there, "mail", QueueCalls.receive(there, "mail", 2).get("d"));
        create();

        awaitMirror("/obstacles", REPEATS_ONE);
        assertHoldsUpAPromotion(REPEATS_ONE);
        promote(",force:true");

        assertThat(mirror().get("missing").toString()).contains(REPEATS_ONE).doesNotContain("--force");
        assertThat(QueueCalls.receive(here, "mail", 2)).containsOnlyKeys("c", "d");
    }

    @Test
    void aPromotionContinuesWhenTheWorkersHaveDrainedTheQueue() throws IOException {
        Map<String, String> receipts = QueueCalls.receive(there, "mail", 2);
        QueueCalls.accept(there, "mail", receipts.get("d"));
        create();
        alter("promote", "");
        awaitMirror("/waitingFor", REPEATS_ONE);

        QueueCalls.accept(there, "mail", receipts.get("c"));

        awaitMirror("/state", "PROMOTED");
        assertThat(mirror().get("missing")).isEmpty();
        produceJson(here, "jobs", 0, "e");
        assertThat(QueueCalls.receive(here, "mail", 1)).containsOnlyKeys("e");
    }

    /** An operator answers this obstacle with --force, which would not wait for the transaction. */
    @Test
    void repeatedJobsAreAnObstacleOnlyWhenNothingElseHoldsUpThePromotion() throws IOException {
        QueueCalls.accept(there, "mail", QueueCalls.receive(there, "mail", 2).get("d"));
        create();
        awaitStart("mail", 2);
        try (KafkaProducer<String, String> producer =
                new KafkaClients(TestBroker.addressOf(source)).producer("transactional.id=open")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "d"));
            producer.flush();
            alter("promote", "");

            awaitMirror("/waitingFor", "a transaction is open");
            assertThat(mirror().get("missing").toString()).contains(REPEATS_ONE);
            assertThat(mirror().get("obstacles")).isEmpty();
            producer.commitTransaction();
        }

        awaitMirror("/obstacles", REPEATS_ONE);
    }

    @Test
    void consumedRecordsGoOnlyWhenTheyHaveGoneAtTheSource() throws IOException {
        create();
        awaitStart("mail", 2);
        assertThat(config("topics:['jobs']", "retention.consumed.by")).isEqualTo("mail,idle");
        QueueCalls.accept(
                here, "idle", QueueCalls.receive(here, "idle", 4).values().toArray(String[]::new));

        target.state().retention().deleteFinishedJobsNow().join();

        assertThat(QueueCalls.startOffset(here)).isZero();
    }

    @Test
    void aQueueThatIsResetOrDeletedAtTheSourceFollowsAfterARestart() throws Throwable {
        reset(there, "gone", 3);
        create();
        awaitStart("mail", 2);
        awaitStart("gone", 3);
        awaitRound();

        restartTarget(() -> {
            reset(there, "mail", 1);
            deleteGroup(there, "gone");
            setGroupConfigs(there, "mail", "unset:['share.delay.enable']");
        });
        promote("");

        assertThat(QueueCalls.receive(here, "mail", 3)).containsOnlyKeys("b", "c", "d");
        assertThat(here.call("listGroups", "{}").result().findValuesAsText("groupId"))
                .containsExactly("mail");
        assertThat(config("groups:['mail']", "share.delay.enable")).isEqualTo("false");
    }

    @Test
    void aQueueThatWasWorkedOnHereHoldsUpAPromotion() throws IOException {
        create();
        awaitStart("mail", 2);
        QueueCalls.accept(
                here, "mail", QueueCalls.receive(here, "mail", 2).values().toArray(String[]::new));

        assertHoldsUpAPromotion("group mail is further here");
        assertThat(mirror().get("obstacles").toString())
                .as("the source would delete the jobs that are still open here")
                .doesNotContain("delete it at the source");
        deleteGroup(here, "mail");
        promote("");

        assertThat(QueueCalls.receive(here, "mail", 2)).containsOnlyKeys("c", "d");
    }

    @Test
    void aQueueThatWasWorkedOnHereKeepsItsConfigsAndRecordsWhenTheSourceDeletesIt() throws IOException {
        create();
        awaitStart("mail", 2);
        awaitRound();
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 2).get("c"));

        deleteGroup(there, "mail");
        there.call("alterConfigs", "{topics:[{name:'jobs',set:{'retention.consumed.by':'new'}}]}")
                .result();
        setGroupConfigs(there, "mail", "unset:['share.delay.enable','errors.deadletterqueue.topic.name']");
        assertHoldsUpAPromotion("queue mail is used here, but the source deletes the records of topic jobs");

        assertThat(List.of(
                        config("groups:['mail']", "share.delay.enable"),
                        config("groups:['mail']", "errors.deadletterqueue.topic.name"),
                        config("topics:['jobs']", "retention.consumed.by")))
                .containsExactly("true", "dlq.jobs", "new,mail");

        there.call("alterConfigs", "{topics:[{name:'jobs',unset:['retention.consumed.by']}]}")
                .result();
        promote("");
        assertThat(config("topics:['jobs']", "retention.consumed.by")).isEqualTo("mail");
    }

    @Test
    void theOpenJobsOfAQueueThatIsUsedHereStayWhenTheSourceDeletesThem() throws IOException {
        create();
        awaitStart("mail", 2);
        awaitRound();
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 1).get("c"));

        deleteAllJobsAtTheSource();

        eventually(() -> assertThat(QueueCalls.startOffset(here)).isPositive());
        assertThat(QueueCalls.startOffset(here)).isEqualTo(3);
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 1).get("d"));
        eventually(() -> assertThat(QueueCalls.startOffset(here)).isEqualTo(4));
    }

    @Test
    void aCopyThatHasMissedRecordsBeginsAgainOnlyWhenTheOpenJobsAreFinished() throws Throwable {
        create();
        awaitStart("mail", 2);
        awaitRound();
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 1).get("c"));

        restartTarget(() -> {
            produceJson(there, "jobs", 0, "missed");
            there.call("deleteRecords", "{partitions:[{topic:'jobs',partition:0,offset:5}]}")
                    .result();
        });

        eventually(() -> assertThat(mirror().toString()).contains("let the workers finish them"));
        QueueCalls.accept(here, "mail", QueueCalls.receive(here, "mail", 1).get("d"));
        eventually(() -> assertThat(QueueCalls.startOffset(here)).isEqualTo(5));
    }

    @Test
    void aQueueThatIsOnlyCopiedKeepsNoJobThatTheSourceHasDeleted() throws IOException {
        create();
        awaitStart("mail", 2);

        deleteAllJobsAtTheSource();

        eventually(() -> assertThat(QueueCalls.startOffset(here)).isEqualTo(4));
    }

    private void deleteAllJobsAtTheSource() throws IOException {
        there.call("deleteRecords", "{partitions:[{topic:'jobs',partition:0,offset:4}]}")
                .result();
    }

    @Test
    void aQueueWithoutItsDeadLetterTopicOrWithTheNameOfAConsumerGroupHoldsUpAPromotion() throws IOException {
        createTopic(here, "own", 1);
        here.call("offsetCommit", "{groupId:'mail',partitions:[{topic:'own',partition:0,offset:0}]}")
                .result();
        create("move", source, ",topicPattern:'jobs'").result();

        assertHoldsUpAPromotion("errors.deadletterqueue.topic.name is dlq.jobs");
        assertThat(config("groups:['mail']", "share.delay.enable")).isEqualTo("true");
        createTopic(here, "dlq.jobs", 1, "{'errors.deadletterqueue.group.enable':'true'}");
        assertHoldsUpAPromotion("group mail is a share group only at the source");
        deleteGroup(here, "mail");
        promote("");

        awaitStart("mail", 2);
    }
}
