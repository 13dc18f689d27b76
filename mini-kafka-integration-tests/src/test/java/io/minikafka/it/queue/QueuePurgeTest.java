package io.minikafka.it.queue;

import static io.minikafka.it.queue.TestQueue.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.it.TestBroker;
import io.minikafka.it.queue.TestQueue.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the clusters of these tests, one broker leads the queue, and another coordinates its group. */
@Timeout(120)
final class QueuePurgeTest {
    @Test
    void aPurgeDropsTheJobsOfOneGroupWhileItsWorkersRun(@TempDir Path folder) throws IOException {
        try (QueueCluster cluster = new QueueCluster(folder)) {
            cluster.start();
            try (TestQueue queue = cluster.queue("jobs")) {
                queue.create(
                        QueueCluster.ledBy(cluster.leader, 1),
                        "'retention.consumed.by':'jobs,audit'",
                        "'share.session.timeout.ms':'1800000'");
                queue.produce("held", "ready", "ready");
                List<Job> held = queue.receive(1);
                queue.call(
                        "shareGroupHeartbeat",
                        "{forward:true,groupId:'$',memberId:'m',memberEpoch:0,subscribedTopics:['$']}");

                assertThat(alter(queue, "groupId:'jobs'", "latest")
                                .at("/error/code")
                                .asInt())
                        .isEqualTo(68);
                String mixed = "{forward:true,groupId:'jobs',partitions:[{topic:'jobs',partition:0,to:'purge'},"
                        + "{topic:'jobs',partition:1,to:'earliest'}]}";
                assertThat(queue.client()
                                .call("alterOffsets", mixed)
                                .envelope()
                                .at("/error/message")
                                .asText())
                        .contains("purge", "in all partitions, or in none");
                queue.call("createTopics", "{topics:[{name:'other',partitions:1}]}");
                String other = "{forward:true,groupId:'jobs',partitions:[{topic:'other',partition:0,to:'purge'}]}";
                eventually(() -> assertThat(queue.client()
                                .call("alterOffsets", other)
                                .envelope()
                                .toString())
                        .contains("does not read topic other"));
                assertThat(alter(queue, "groupId:'typo'", "purge")
                                .at("/error/code")
                                .asInt())
                        .isEqualTo(69);
                assertThat(alter(queue, "groupId:'jobs',dryRun:true", "purge")
                                .at("/result/partitions/0/offset")
                                .asInt())
                        .isEqualTo(3);
                queue.awaitDescribed("lag:3");

                assertThat(alter(queue, "groupId:'jobs'", "purge").findValue("error"))
                        .isNull();

                queue.awaitDescribed("startOffset:3", "lag:0", "held:0");
                eventually(() -> assertThat(queue.tryTo("release", held, "")).isZero());
                queue.produce("new");
                assertThat(queue.receive(9)).hasToString("[new#1]");
                eventually(() -> assertThat(
                                TestQueue.jobs(queue.call("receive", "{group:'audit',topics:['$'],maxRecords:9}")))
                        .hasSize(4));
            }
        }
    }

    @Test
    void deadRecordsBlockAPurgeUntilAWorkerHasAskedTheNewLeader(@TempDir Path folder) throws IOException {
        try (QueueCluster cluster = new QueueCluster(folder)) {
            cluster.start();
            try (TestQueue queue = cluster.queue("jobs")) {
                queue.call(
                        "createTopics",
                        "{topics:[{name:'dlq.$',configs:{'errors.deadletterqueue.group.enable':'true'}}]}");
                queue.create(QueueCluster.ledBy(cluster.leader, 1), "", "'errors.deadletterqueue.topic.name':'dlq.$'");
                queue.call("deleteTopics", "{topics:['dlq.$']}");
                queue.produce("dead");
                queue.acknowledge("reject", queue.receive(1));

                cluster.brokers.stop(cluster.leader);
                queue.moveTo(cluster.brokers.broker(cluster.third).address());

                eventually(
                        () -> assertThat(alter(queue, "groupId:'jobs'", "purge").toString())
                                .contains("INVALID_RECORD_STATE", "after a worker has asked for jobs"));
                eventually(() -> {
                    assertThat(queue.receiveNow(1)).isEmpty();
                    assertThat(alter(queue, "groupId:'jobs'", "purge").findValue("error"))
                            .isNull();
                });
                queue.awaitDescribed("lag:1", "dead:1");
            }
        }
    }

    @Test
    @Tag("long")
    void aLeaderThatHasNotHeardOfAPurgeDoesNotCopyADeadRecordTwice(@TempDir Path folder) throws IOException {
        String create = "{topics:[{name:'dlq.$',partitions:1,configs:{'errors.deadletterqueue.group.enable':'true'}}]}";
        try (QueueCluster cluster = new QueueCluster(folder)) {
            cluster.start();
            try (TestQueue queue = cluster.queue("jobs")) {
                queue.call("createTopics", create);
                queue.create(QueueCluster.ledBy(cluster.leader, 1), "", "'errors.deadletterqueue.topic.name':'dlq.$'");
                queue.call("deleteTopics", "{topics:['dlq.$']}");
                queue.produce("dead");
                queue.acknowledge("reject", queue.receive(1));
                // For a second after a worker's request, the leader would learn of the purge from its reports.
                await().during(Duration.ofMillis(1_500)).untilAsserted(() -> queue.awaitDescribed("dead:1"));

                assertThat(alter(queue, "groupId:'jobs'", "purge").findValue("error"))
                        .isNull();
                queue.call("createTopics", create);

                await().during(Duration.ofSeconds(4))
                        .untilAsserted(() -> assertThat(deadLetters(queue)).isZero());
                assertThat(queue.receiveNow(1)).isEmpty();
                queue.awaitDescribed("lag:0");
                assertThat(deadLetters(queue)).isOne();
            }
        }
    }

    @ParameterizedTest(name = "a worker asks: {0}, ordered: {1}")
    @CsvSource({"true, false", "false, false", "true, true"})
    void aPurgeDuringTheCopyOfADeadRecordDoesNotRepeatTheCopy(
            boolean workerAsks, boolean isOrdered, @TempDir Path folder) throws IOException {
        FaultyDisk disk = new FaultyDisk();
        try (Broker broker = TestBroker.start(disk, BrokerClock.system(), folder, "offsets.topic.num.partitions=1");
                TestQueue queue = new TestQueue("jobs", broker.address())) {
            queue.call(
                    "createTopics",
                    "{topics:[{name:'dlq.$',partitions:1,configs:{'errors.deadletterqueue.group.enable':'true'}}]}");
            queue.create("partitions:1", "", "'errors.deadletterqueue.topic.name':'dlq.$'");
            if (isOrdered) {
                queue.configure("'share.ordering':'key'");
            }
            queue.produce("dead");
            List<Job> jobs = queue.receive(1);
            disk.holdForce(file -> file.toString().contains("dlq.jobs-0"));
            try {
                queue.acknowledge("reject", jobs);
                eventually(() -> assertThat(deadLetters(queue)).isOne());

                assertThat(alter(queue, "groupId:'jobs'", "purge").findValue("error"))
                        .isNull();
            } finally {
                disk.holdForce(file -> false);
            }

            if (workerAsks) {
                assertThat(queue.receiveNow(1)).isEmpty();
            }
            queue.awaitDescribed("lag:0");
            assertThat(deadLetters(queue)).isOne();
        }
    }

    private static long deadLetters(TestQueue queue) throws IOException {
        return queue.client()
                .call("fetch", "{format:'json',maxWaitMs:0,partitions:[{topic:'dlq.jobs',partition:0,offset:0}]}")
                .result()
                .at("/partitions/0/records")
                .size();
    }

    private static JsonNode alter(TestQueue queue, String params, String to) throws IOException {
        return queue.client()
                .call(
                        "alterOffsets",
                        "{forward:true," + params + ",partitions:[{topic:'jobs',partition:0,to:'" + to + "'}]}")
                .envelope();
    }
}
