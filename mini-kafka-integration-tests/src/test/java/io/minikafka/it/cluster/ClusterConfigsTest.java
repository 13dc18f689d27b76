package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.PartitionImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Settings that are changed while a cluster runs, and how far its brokers know them. */
@Timeout(180)
final class ClusterConfigsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int RECORD_BYTES = 600_000; // a fetch of a follower has room for one

    @TempDir
    Path folder;

    private static Admin connect(String bootstrap) {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    /** @param broker empty for all; {@code value} is empty to remove the setting */
    private static void alter(Admin admin, String broker, String name, String value) throws Exception {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(name, value), value.isEmpty() ? OpType.DELETE : OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, broker), List.of(change)))
                .all()
                .get();
    }

    private static void write(String bootstrap, String topic, int records, Map<String, Object> settings)
            throws Exception {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES]))
                        .get();
            }
        }
    }

    private static PartitionImage partition(TestCluster cluster, String topic) {
        return cluster.quorum().image().existing(topic).replicas().get(0);
    }

    /** How many records a broker has of the topic. */
    private static long copied(Admin admin, int broker, String topic) throws Exception {
        return admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values().stream()
                        .flatMap(dir ->
                                Optional.ofNullable(dir.replicaInfos().get(new TopicPartition(topic, 0))).stream())
                        .mapToLong(ReplicaInfo::size)
                        .sum()
                / RECORD_BYTES;
    }

    private static void move(Admin admin, String topic, Integer... brokers) throws Exception {
        admin.alterPartitionReassignments(Map.of(
                        new TopicPartition(topic, 0),
                        Optional.of(new NewPartitionReassignment(Arrays.asList(brokers)))))
                .all()
                .get();
    }

    /** With one byte a second, a replica gets one fetch and then waits for a week. */
    @Test
    void throttlesHoldBackReplicasThatAreNotInSyncUntilTheyAreRemoved() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                Admin admin = connect(cluster.bootstrap())) {
            admin.createTopics(List.of(
                            new NewTopic("sent", Map.of(0, List.of(1)))
                                    .configs(Map.of("leader.replication.throttled.replicas", "0:1")),
                            new NewTopic("fetched", Map.of(0, List.of(1)))
                                    .configs(Map.of("follower.replication.throttled.replicas", "*")),
                            new NewTopic("free", Map.of(0, List.of(1)))
                                    .configs(Map.of("leader.replication.throttled.replicas", "0:2,1:1"))))
                    .all()
                    .get();
            alter(admin, "1", "leader.replication.throttled.rate", "1");
            alter(admin, "2", "follower.replication.throttled.rate", "1");
            for (String topic : List.of("sent", "fetched", "free")) {
                write(cluster.bootstrap(), topic, 3, Map.of());
            }

            move(admin, "sent", 1, 2);
            move(admin, "fetched", 1, 2);
            await().atMost(LIMIT).until(() -> copied(admin, 2, "sent") > 0 && copied(admin, 2, "fetched") > 0);
            move(admin, "free", 1, 2);
            await().atMost(LIMIT).until(() -> !partition(cluster, "free").isMoving());

            assertThat(copied(admin, 2, "sent")).isEqualTo(1);
            assertThat(copied(admin, 2, "fetched")).isEqualTo(1);

            alter(admin, "1", "leader.replication.throttled.rate", "");
            alter(admin, "2", "follower.replication.throttled.rate", "");

            await().atMost(LIMIT)
                    .until(() -> !partition(cluster, "sent").isMoving()
                            && !partition(cluster, "fetched").isMoving());
        }
    }

    @Test
    void theQuorumShowsTheLagOfAVoterThatHasStopped() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                Admin admin = connect("127.0.0.1:" + cluster.broker(2).address().getPort())) {
            cluster.stop(3);
            alter(admin, "", "log.roll.ms", "5000000");

            await().atMost(LIMIT).untilAsserted(() -> {
                QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
                assertThat(quorum.nodes()).containsOnlyKeys(1, 2, 3);
                assertThat(quorum.voters())
                        .filteredOn(voter -> voter.logEndOffset() < quorum.highWatermark())
                        .extracting(QuorumInfo.ReplicaState::replicaId)
                        .containsExactly(3);
            });
        }
    }

    @Test
    void aClusterKeepsTheDefaultsOfItsFounderAndAppliesNewOnesToItsLeaders() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 2, Map.of()).foundedBy(1)) {
            Map<String, String> alone = Map.of(
                    "broker.id",
                    "1",
                    "port",
                    "0",
                    "data.dir",
                    cluster.dataFolder(1).toString());
            try (Broker single = Broker.start(BrokerConfig.of(alone));
                    Admin admin = connect("127.0.0.1:" + single.address().getPort())) {
                alter(admin, "", "log.roll.ms", "5000000");
            }
            cluster.start(1);
            cluster.start(2);
            try (Admin admin = connect(cluster.bootstrap())) {
                ConfigResource second = new ConfigResource(ConfigResource.Type.BROKER, "2");
                assertThat(admin.describeConfigs(List.of(second))
                                .all()
                                .get()
                                .get(second)
                                .get("log.roll.ms")
                                .value())
                        .isEqualTo("5000000");
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2)))))
                        .all()
                        .get();
            }
            cluster.stop(2);
            cluster.awaitState(2, BrokerImage.State.FENCED);
            String first = "127.0.0.1:" + cluster.broker(1).address().getPort();
            write(first, "orders", 1, Map.of());

            try (Admin admin = connect(first)) {
                alter(admin, "", "min.insync.replicas", "2");
            }

            assertThatThrownBy(() -> write(first, "orders", 1, Map.of("retries", 0)))
                    .hasCauseInstanceOf(NotEnoughReplicasException.class);
        }
    }
}
