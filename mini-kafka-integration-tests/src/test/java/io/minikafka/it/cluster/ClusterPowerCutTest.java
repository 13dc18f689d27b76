package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.storage.Inodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Brokers start in another boot, with a snapshot of their directory that was taken while they ran. */
@Tag("slow")
@Timeout(180)
final class ClusterPowerCutTest {
    @TempDir
    private Path folder;

    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster =
                new TestCluster(folder, 3, Map.of("log.flush.policy", "commit", "controlled.shutdown.enable", "false"));
        cluster.start(1, 2, 3);
        DamagedTopic.command(cluster.bootstrap(), "topics", "create", "safe");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void onlyATopicThatCommitsWithoutAnFsyncMayHaveLostRecords() throws Exception {
        DamagedTopic.command(cluster.bootstrap(), "topics", "create", "fast", "--config", "flush.policy=os");
        write("a", "b");
        cluster.awaitMetadata();
        List.of(1, 2, 3).forEach(this::snapshot);
        for (int id = 1; id <= 3; id++) {
            cluster.stop(id);
            useSnapshot(id);
        }

        cluster.start(1, 2, 3);

        assertThat(read()).containsExactly("a", "b");
        assertThat(first("safe").lossyEpoch()).isNegative();
        // A broker that started first may report a broken link until it checks that link again.
        await().untilAsserted(() -> assertThat(
                        DamagedTopic.command(cluster.bootstrap(), "doctor").out())
                .contains("fast-0")
                .doesNotContain("safe-0", "__"));
    }

    @Test
    void anOldSnapshotOfTheSameStartDoesNotLeadWithoutTheOtherReplicaThatWasInSync() throws Exception {
        write("a");
        snapshot(1);
        write("b");
        cluster.stop(3);
        cluster.awaitState(3, BrokerImage.State.FENCED);
        write("c");
        snapshot(2);
        for (int id = 1; id <= 2; id++) {
            cluster.stop(id);
            useSnapshot(id);
        }

        cluster.start(1, 3);
        cluster.awaitState(2, BrokerImage.State.FENCED);

        assertThat(first("safe").leader()).isEqualTo(PartitionImage.NO_LEADER);
        cluster.start(2);

        assertThat(read()).containsExactly("a", "b", "c");
    }

    private void snapshot(int id) {
        await().pollInSameThread()
                .ignoreExceptions()
                .until(
                        () -> { // a file may be renamed meanwhile
                            Path copy =
                                    Files.createTempDirectory(folder, "copy").resolve("data");
                            try (Stream<Path> files = Files.walk(cluster.dataFolder(id))) {
                                for (Path file : files.filter(file -> !file.endsWith(".lock"))
                                        .toList()) { // it names the boot
                                    Inodes.keep(Files.copy(
                                            file,
                                            copy.resolve(cluster.dataFolder(id).relativize(file))));
                                }
                            }
                            Files.move(copy, folder.resolve("snapshot-" + id));
                            return true;
                        });
    }

    private void useSnapshot(int id) throws IOException {
        Files.move(cluster.dataFolder(id), folder.resolve("stopped-" + id));
        Files.move(folder.resolve("snapshot-" + id), cluster.dataFolder(id));
    }

    private void write(String... values) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("safe", 0, null, value)).get();
            }
        }
    }

    private List<String> read() {
        return DamagedTopic.command(cluster.bootstrap(), "consume", "safe", "--from", "earliest", "--until", "latest")
                .out()
                .lines()
                .toList();
    }

    private PartitionImage first(String topic) {
        return cluster.quorum().image().existing(topic).replicas().get(0);
    }
}
