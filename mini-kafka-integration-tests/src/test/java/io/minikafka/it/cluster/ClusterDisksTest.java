package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.kafka.RawKafka;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Other brokers lead what a broker with a bad disk cannot serve. */
@Timeout(120)
final class ClusterDisksTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final FaultyDisk disk = new FaultyDisk();
    private TestCluster cluster;
    private Admin admin;

    @BeforeEach
    void startCluster() {
        // No test may have to wait until a follower counts as slow.
        cluster = new TestCluster(folder, 3, Map.of("replica.lag.time.max.ms", "600000")).withDisk(1, disk);
        cluster.start(1, 2, 3);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    @AfterEach
    void stopCluster() {
        admin.close();
        cluster.close();
    }

    private void create(Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3).configs(configs)))
                .all()
                .get();
    }

    private List<PartitionImage> partitions() {
        return cluster.quorum().image().existing("orders").replicas();
    }

    private void sendToEachPartition() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, "key", "value"))
                        .get();
            }
        }
    }

    @Test
    void theLeadershipMovesWhenRecordsCannotBeSynced() throws Exception {
        create(Map.of("flush.policy", "interval", "flush.ms", "10"));
        disk.failForce(path -> path.toString().contains("orders-"));

        sendToEachPartition();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(partitions()).allSatisfy(partition -> {
                    assertThat(partition.isr()).containsExactlyInAnyOrder(2, 3);
                    assertThat(partition.leader()).isIn(2, 3);
                }));
        int epoch = partitions().get(0).partitionEpoch();
        sendToEachPartition();
        assertThat(partitions().get(0).partitionEpoch()).isEqualTo(epoch); // nobody asks for the broken replica again

        disk.failForce(false);
        cluster.stop(1);
        cluster.start(1);
        assertThat(partitions())
                .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3));
    }

    @Test
    void everyBrokerListsAReplicaAsOfflineWhileItsLogHasFailed() throws Exception {
        create(Map.of("flush.policy", "interval", "flush.ms", "10"));
        disk.failForce(path -> path.toString().contains("orders-1"));

        sendToEachPartition();

        awaitOfflineReplicas(List.of(List.of(), List.of(1), List.of()));
        disk.failForce(false);
        cluster.stop(1);
        cluster.start(1);
        awaitOfflineReplicas(List.of(List.of(), List.of(), List.of()));
    }

    @Test
    void aBrokerListsItsOwnReplicaAsOfflineBeforeTheControllerHasActed() throws Exception {
        create(Map.of());
        cluster.awaitMetadata();
        cluster.quorum().failAppends(entry -> true);

        cluster.broker(1)
                .state()
                .registry()
                .replica(new io.minikafka.common.TopicPartition("orders", 1))
                .orElseThrow()
                .log()
                .durability()
                .takeOutOfService("its disk has failed");

        try {
            assertOfflineReplicas(cluster.broker(1).address(), List.of(List.of(), List.of(1), List.of()));
        } finally {
            cluster.quorum().failAppends(entry -> false);
        }
    }

    /** In the metadata of both protocols. Kafka's admin client does not show these replicas, but its producer does. */
    private void awaitOfflineReplicas(List<List<Integer>> expected) {
        for (int id = 1; id <= 3; id++) {
            InetSocketAddress broker = cluster.broker(id).address();
            await().atMost(LIMIT).untilAsserted(() -> assertOfflineReplicas(broker, expected));
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            assertThat(producer.partitionsFor("orders"))
                    .hasSize(3)
                    .allSatisfy(partition -> assertThat(partition.offlineReplicas())
                            .extracting(Node::id)
                            .isEqualTo(expected.get(partition.partition())));
        }
    }

    private static void assertOfflineReplicas(InetSocketAddress broker, List<List<Integer>> expected)
            throws IOException {
        try (RawClient client = new RawClient(broker);
                RawKafka kafka = new RawKafka(broker)) {
            assertThat(client.call("metadata", "{topics:['orders']}").result().findValues("offlineReplicas"))
                    .hasToString(expected.toString());
            MetadataResponse answer =
                    (MetadataResponse) kafka.call(new MetadataRequest.Builder(List.of("orders"), false).build());
            assertThat(answer.data().topics().find("orders").partitions())
                    .map(partition -> partition.offlineReplicas())
                    .isEqualTo(expected);
        }
    }

    @Test
    void writesGoOnWhenADiskIsFullAndItsReplicasComeBackWhenItHasRoom() throws Exception {
        create(Map.of());
        sendToEachPartition();
        disk.failWrite(path -> path.toString().contains("orders-"));

        sendToEachPartition();

        assertThat(partitions())
                .allSatisfy(partition -> assertThat(partition.isr()).containsExactlyInAnyOrder(2, 3));
        disk.failWrite(path -> false);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(partitions())
                        .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3)));
    }

    @Test
    void aLogThatCouldNotBeCreatedIsCreatedLaterWithoutAnotherChange() throws Exception {
        disk.failOpen(path -> path.toString().contains("orders-"));
        create(Map.of());
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(partitions())
                        .allSatisfy(partition -> assertThat(partition.isr()).containsExactlyInAnyOrder(2, 3)));
        sendToEachPartition();

        disk.failOpen(path -> false);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(partitions())
                        .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3)));
    }

    @Test
    void anOldCopyOfTheDataDirectoryIsNotTakenForComplete() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(3)))))
                .all()
                .get();
        cluster.stop(3);
        Path copy = folder.resolve("copy");
        try (Stream<Path> files = Files.walk(cluster.dataFolder(3))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(cluster.dataFolder(3).relativize(file)));
            }
        }
        cluster.start(3);
        await().atMost(LIMIT).until(() -> partitions().get(0).leader() == 3);
        assertThat(partitions().get(0).lossyEpoch())
                .as("after a restart")
                .isLessThan(partitions().get(0).leaderEpoch());
        cluster.stop(3);
        Files.move(cluster.dataFolder(3), folder.resolve("newer"));
        Files.move(copy, cluster.dataFolder(3));

        cluster.start(3);

        await().atMost(LIMIT).until(() -> partitions().get(0).leader() == 3);
        assertThat(partitions().get(0).lossyEpoch())
                .isEqualTo(partitions().get(0).leaderEpoch());
    }

    @Test
    void aDamagedLogOfGroupsIsRepaired() throws Exception {
        create(Map.of());
        Map<TopicPartition, OffsetAndMetadata> offsets =
                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(7));
        admin.alterConsumerGroupOffsets("billing", offsets).all().get();
        Supplier<List<PartitionImage>> all =
                () -> cluster.quorum().image().existing("__consumer_offsets").replicas();
        int number = CoordinatorRuntime.partitionOf("billing", all.get().size());

        int damaged = all.get().get(number).replicas().get(0);
        Path folderOfLog = cluster.dataFolder(damaged).resolve("__consumer_offsets-" + number);
        cluster.stop(damaged);
        Path log = folderOfLog.resolve("00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(log);
        byte[] intact = bytes.clone();
        bytes[bytes.length - 5] ^= 1;
        Files.write(log, bytes);
        cluster.start(damaged);

        admin.electLeaders(ElectionType.PREFERRED, Set.of(new TopicPartition("__consumer_offsets", number)))
                .partitions()
                .get();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(Files.readAllBytes(log)).startsWith(intact));
        assertThat(admin.listConsumerGroupOffsets("billing")
                        .partitionsToOffsetAndMetadata()
                        .get())
                .isEqualTo(offsets);
    }

    @Test
    void aReplicaThatHasLostRecordsDoesNotLeadAsIfItHadThem() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1)))))
                .all()
                .get();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("orders", "value " + i)).get();
            }
        }
        cluster.stop(1);
        Path data = cluster.dataFolder(1);
        Files.delete(data.resolve("clean-shutdown"));
        Files.delete(data.resolve("recovery-point-offset-checkpoint"));
        Path log = data.resolve("orders-0/00000000000000000000.log");
        byte[] damaged = Files.readAllBytes(log);
        damaged[damaged.length / 2] ^= 1;
        Files.write(log, damaged);

        cluster.start(1);

        await().atMost(LIMIT).until(() -> partitions().get(0).leader() == 1);
        PartitionImage partition = partitions().get(0);
        assertThat(partition.lossyEpoch()).isEqualTo(partition.leaderEpoch());
    }

    @Test
    void aBrokerWithoutRoomForALogLeavesThePartitionToOthers() throws Exception {
        disk.failOpen(path -> path.toString().contains("orders-"));

        create(Map.of());
        sendToEachPartition();

        assertThat(partitions())
                .allSatisfy(partition -> assertThat(partition.leader()).isIn(2, 3));
    }
}
