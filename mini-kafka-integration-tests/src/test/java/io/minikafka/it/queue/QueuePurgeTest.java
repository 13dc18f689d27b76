package io.minikafka.it.queue;

import static io.minikafka.it.queue.TestQueue.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.it.queue.TestQueue.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One broker leads the queue, and another coordinates its group. */
@Tag("slow")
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
                assertThat(alter(queue, "groupId:'jobs',purge:true", "earliest")
                                .at("/error/message")
                                .asText())
                        .contains("purge", "latest");
                assertThat(alter(queue, "groupId:'typo',purge:true", "latest")
                                .at("/error/code")
                                .asInt())
                        .isEqualTo(69);
                assertThat(alter(queue, "groupId:'jobs',purge:true,dryRun:true", "latest")
                                .at("/result/partitions/0/offset")
                                .asInt())
                        .isEqualTo(3);
                queue.awaitDescribed("lag:3");

                assertThat(alter(queue, "groupId:'jobs',purge:true", "latest").findValue("error"))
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

                eventually(() -> assertThat(alter(queue, "groupId:'jobs',purge:true", "latest")
                                .toString())
                        .contains("INVALID_RECORD_STATE", "after a worker has asked for jobs"));
                eventually(() -> {
                    assertThat(queue.receiveNow(1)).isEmpty();
                    assertThat(alter(queue, "groupId:'jobs',purge:true", "latest")
                                    .findValue("error"))
                            .isNull();
                });
                queue.awaitDescribed("lag:1", "dead:1");
            }
        }
    }

    @Test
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

                assertThat(alter(queue, "groupId:'jobs',purge:true", "latest").findValue("error"))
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
