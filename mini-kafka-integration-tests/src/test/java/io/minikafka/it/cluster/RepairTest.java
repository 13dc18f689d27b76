package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.DamagedTopic.LIMIT;
import static io.minikafka.it.cluster.DamagedTopic.VALUES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicas repair each other. The background check is off, so that only starts, reads and the command find damage. */
@Timeout(240)
final class RepairTest {
    @TempDir
    private Path folder;

    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster = new TestCluster(folder, 3, Map.of("log.check.bytes.per.second", "0"));
        cluster.start(1, 2, 3);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private RawClient connect() throws IOException {
        return new RawClient(cluster.broker(1).address());
    }

    private Ran command(String... words) {
        return DamagedTopic.command(TestBroker.addressOf(cluster.broker(1)), words);
    }

    @Test
    void replicasThatAreAllDamagedInOneSegmentLoseNothing() throws IOException {
        try (RawClient client = connect()) {
            DamagedTopic topic = new DamagedTopic(folder, "orders").write(client);
            topic.flip(1, 20, RecordBatch.BASE_OFFSET_AT + 7);
            topic.flip(2, 25, RecordBatch.LENGTH_AT + 3);
            topic.flip(3, 25, 100);
            topic.flip(3, 35, RecordBatch.LEADER_EPOCH_AT + 3);
            topic.flip(2, 85, 100); // in the active segment

            Ran check = command("topics", "check", "orders");

            assertThat(check.status()).isEqualTo(1);
            assertThat(check.out()).contains("orders-0 on broker 1: offsets 20 to 24 are corrupt");
            assertThat(topic.read(client)).isEqualTo(VALUES);
            topic.awaitEqualReplicas();
            assertThat(command("topics", "check", "orders").out()).startsWith("no damage in 3 replicas");
        }
    }

    @Test
    void theAdvisedTrimEndsDamageThatAllReplicasHave() throws IOException {
        DamagedTopic topic = new DamagedTopic(folder, "orders");
        try (RawClient client = connect()) {
            topic.write(client);
        }
        for (int broker = 1; broker <= 3; broker++) {
            topic.flip(broker, 20, 100);
        }
        command("topics", "check", "orders");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(command("doctor").out())
                        .contains("topics trim orders -p 0 --before 25")
                        .doesNotContain("is copying"));

        Ran trim = command("topics", "trim", "orders", "-p", "0", "--before", "25", "--yes");
        assertThat(trim.status()).as(trim.err()).isZero();

        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(command("topics", "check", "orders").out()).startsWith("no damage in 3 replicas"));
        Ran consume = command("consume", "orders");
        assertThat(consume.out().lines()).as(consume.err()).isEqualTo(VALUES.subList(25, 100));
    }

    @Test
    void recordsAreSkippedOnlyWhenAllReplicasHaveSaidThatTheyLackThem() throws IOException {
        DamagedTopic topic = new DamagedTopic(folder, "orders");
        try (RawClient client = connect()) {
            topic.write(client);
        }
        for (int broker = 3; broker >= 1; broker--) {
            cluster.stop(broker);
            topic.deleteWithIndexes(broker, 20);
        }
        topic.deleteWithIndexes(1, 40);
        topic.deleteWithIndexes(2, 40);
        cluster.start(1, 2);

        try (RawClient client = connect()) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(BrokerTestBase.fetchJson(client, "orders", 0, 20)
                                    .toString())
                            .contains("offsets 20 to 59 are missing on this broker"));
            assertThat(client.call("describeLogDirs", "{topics:['orders']}")
                            .result()
                            .findValuesAsText("loss"))
                    .singleElement()
                    .asString()
                    .startsWith("offsets 20 to 59 are missing");
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(command("cluster", "remove", "3", "--dry-run")
                                    .err())
                            .contains("orders-0 wait for a repair"));
            cluster.start(3);

            assertThat(topic.read(client)).hasSize(80).doesNotContainAnyElementsOf(VALUES.subList(20, 40));
        }
        topic.awaitEqualReplicas();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(command("doctor").out())
                        .contains("orders-0 on broker 1: offsets 20 to 39 are missing", "no other replica can repair")
                        .doesNotContain("Write lost records again"));
    }

    @Test
    void aRepairStopsWaitingForABrokerThatIsRemovedWithItsRecords() throws IOException {
        DamagedTopic topic = new DamagedTopic(folder, "orders");
        try (RawClient client = connect()) {
            topic.write(client);
        }
        for (int broker = 3; broker >= 1; broker--) {
            cluster.stop(broker);
        }
        topic.deleteWithIndexes(1, 20);
        topic.deleteWithIndexes(2, 20);
        cluster.start(1, 2);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(command("cluster", "remove", "3", "--lose-data", "--dry-run")
                                .err())
                        .contains("orders-0 are damaged"));

        assertThat(command("cluster", "remove", "3", "--lose-data", "--yes").out())
                .contains("does not belong");

        try (RawClient client = connect()) {
            assertThat(topic.read(client)).hasSize(80).doesNotContainAnyElementsOf(VALUES.subList(20, 40));
        }
    }

    @Test
    void anAbortedTransactionStaysHiddenAfterItsMarkerIsCopiedAgain() throws Exception {
        DamagedTopic topic = new DamagedTopic(folder, "orders");
        try (RawClient client = connect()) {
            topic.write(client);
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "billing"),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "a".repeat(40_000)))
                        .get();
                producer.abortTransaction();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "b".repeat(40_000)))
                        .get();
                producer.commitTransaction();
            }
        }
        cluster.stop(1);
        topic.deleteWithIndexes(1, 100);
        cluster.start(1);
        topic.awaitEqualReplicas();

        try (RawClient client = connect()) {
            cluster.awaitEverywhere(() -> {
                client.call("electLeaders", "{forward:true,partitions:[{topic:'orders',partition:0}]}");
                return cluster.quorum()
                                .image()
                                .existing("orders")
                                .replicas()
                                .get(0)
                                .leader()
                        == 1;
            });
        }

        assertThat(command("consume", "orders", "--from", "100", "--max", "1", "--isolation-level", "read_committed")
                        .out())
                .startsWith("bbb");
    }
}
