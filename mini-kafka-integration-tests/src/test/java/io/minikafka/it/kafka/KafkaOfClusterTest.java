package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Responses of Kafka's protocol that only a broker of a cluster gives. */
@Timeout(120)
final class KafkaOfClusterTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int CONSUMER = -1;
    private static final int TOOL = -2;
    private static final int NO_EPOCH = -1;

    @TempDir
    private Path folder;

    private TestCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = TestCluster.start(folder, 3);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
        try (Admin admin = Admin.create(settings);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", "one")).get();
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private PartitionData fetchFromFollower(int version, int replicaId, int leaderEpoch) throws IOException {
        FetchPartition partition =
                new FetchPartition().setCurrentLeaderEpoch(leaderEpoch).setPartitionMaxBytes(1000);
        FetchRequestData request = new FetchRequestData()
                .setReplicaId(replicaId)
                .setTopics(List.of(new FetchTopic().setTopic("orders").setPartitions(List.of(partition))));
        try (RawKafka follower = new RawKafka(cluster.broker(2).address())) {
            FetchResponse response = (FetchResponse) follower.call(new FetchRequest(request, (short) version));
            return response.data().responses().get(0).partitions().get(0);
        }
    }

    @Test
    void aFollowerServesToolsAndConsumersThatAskItWithoutARack() throws IOException {
        await().atMost(LIMIT).until(() -> fetchFromFollower(12, TOOL, NO_EPOCH).highWatermark() == 1);

        for (PartitionData read : List.of(fetchFromFollower(10, TOOL, NO_EPOCH), fetchFromFollower(11, CONSUMER, 0))) {
            assertThat(read.errorCode()).isZero();
            assertThat(FetchResponse.recordsOrFail(read).records()).hasSize(1);
        }
        assertThat(fetchFromFollower(10, CONSUMER, NO_EPOCH).errorCode())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(fetchFromFollower(12, CONSUMER, 5).currentLeader().leaderId())
                .isEqualTo(1);
    }

    private MetadataResponse metadata(String... topics) throws IOException {
        try (RawKafka broker = new RawKafka(cluster.broker(1).address())) {
            return (MetadataResponse) broker.call(new MetadataRequest.Builder(List.of(topics), true).build());
        }
    }

    @Test
    void withoutAControllerANewTopicIsUnknownAndIsCreatedWhenThereIsOneAgain() throws IOException {
        cluster.stop(2);
        cluster.stop(3);
        await().atMost(LIMIT).until(() -> metadata("orders").data().controllerId() == -1);

        assertThat(metadata("new", "orders").errors()).isEqualTo(Map.of("new", Errors.UNKNOWN_TOPIC_OR_PARTITION));

        cluster.start(2, 3);
        await().atMost(LIMIT).until(() -> metadata("new").errors().isEmpty());
    }
}
