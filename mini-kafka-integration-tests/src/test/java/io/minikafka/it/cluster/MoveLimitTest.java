package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.PartitionImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class MoveLimitTest {
    private static final int BYTES_PER_SECOND = 300_000;
    private static final int RECORDS = 20;
    private static final int RECORD_BYTES = 100_000;

    @TempDir
    Path folder;

    @Test
    void aPartitionMovesNoFasterThanAllowed() throws Exception {
        Map<String, String> settings = Map.of(
                "replica.move.bytes.per.second", Integer.toString(BYTES_PER_SECOND), "log.segment.bytes", "200000");
        try (TestCluster cluster = new TestCluster(folder, 3, settings)) {
            cluster.start(1, 2, 3);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1)))))
                        .all()
                        .get();
                write(cluster.bootstrap());
                long start = System.nanoTime();

                admin.alterPartitionReassignments(Map.of(
                                new TopicPartition("orders", 0), Optional.of(new NewPartitionReassignment(List.of(2)))))
                        .all()
                        .get();
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> !orders(cluster).isMoving()
                                && orders(cluster).replicas().equals(List.of(2)));

                // The first second's worth is free, and nothing has to wait after the last segment.
                long waits = RECORDS * RECORD_BYTES / BYTES_PER_SECOND - 2;
                assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(waits));
            }
        }
    }

    private static PartitionImage orders(TestCluster cluster) {
        return cluster.quorum().image().existing("orders").replicas().get(0);
    }

    private static void write(String bootstrap) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", new byte[RECORD_BYTES]))
                        .get();
            }
        }
    }
}
