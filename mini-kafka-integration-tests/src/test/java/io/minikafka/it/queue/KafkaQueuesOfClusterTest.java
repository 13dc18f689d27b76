package io.minikafka.it.queue;

import static io.minikafka.it.compatibility.ShareGroup.EXPLICIT;
import static io.minikafka.it.compatibility.ShareGroup.RECORD_LIMIT;
import static io.minikafka.it.compatibility.ShareGroup.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.ShareGroup;
import io.minikafka.it.kafka.RawShareWorker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Share groups on three brokers, each of which leads one partition. */
@Timeout(120)
final class KafkaQueuesOfClusterTest {
    @TempDir
    private Path folder;

    private TestCluster cluster;
    private KafkaClients clients;
    private Uuid topicId;

    @BeforeEach
    void start() throws Exception {
        cluster = TestCluster.start(folder, 3);
        clients = new KafkaClients(cluster.bootstrap());
        var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
        try (Admin admin = clients.admin()) {
            topicId = admin.createTopics(List.of(new NewTopic("jobs", replicas)))
                    .topicId("jobs")
                    .get();
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void writeToEachPartition(String prefix) throws Exception {
        try (KafkaProducer<String, String> producer = clients.producer()) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("jobs", partition, null, prefix + partition))
                        .get();
            }
        }
    }

    @Test
    void whatWasAcceptedStaysFinishedWhenABrokerStops() throws Exception {
        ShareGroup group = ShareGroup.of(clients, "jobs");
        writeToEachPartition("a");
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT, RECORD_LIMIT, "max.poll.records=1")) {
            assertThat(accept(worker, 3)).containsExactlyInAnyOrder("a0#1", "a1#1", "a2#1");

            cluster.stop(1);
            writeToEachPartition("b");

            assertThat(accept(worker, 3)).containsExactlyInAnyOrder("b0#1", "b1#1", "b2#1");
            group.awaitFinished(2, 2, 2);
        }
    }

    @Test
    void aFollowerNamesTheLeader() throws Exception {
        int port = cluster.broker(1).address().getPort();
        try (RawShareWorker worker = new RawShareWorker(cluster.broker(2).address(), "jobs", "ann", topicId)) {
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                var fetched = worker.fetch(worker.fetching(0, 0));
                assertThat(RawShareWorker.partition(fetched).errorCode())
                        .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
                assertThat(RawShareWorker.partition(fetched).currentLeader().leaderId())
                        .isEqualTo(1);
                assertThat(fetched.nodeEndpoints().find(1).port()).isEqualTo(port);
            });

            var acknowledged = worker.send(1, RawShareWorker.batch(0, 0, 1));

            var partition = acknowledged.responses().find(topicId).partitions().get(0);
            assertThat(partition.errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
            assertThat(partition.currentLeader().leaderId()).isEqualTo(1);
            assertThat(acknowledged.nodeEndpoints().find(1).port()).isEqualTo(port);
        }
    }
}
