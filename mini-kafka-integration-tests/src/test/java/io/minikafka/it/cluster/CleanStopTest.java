package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader stops cleanly and starts again, while clients write. {@link FailoverPauseTest} measures how long they wait. */
@Timeout(120)
final class CleanStopTest {
    private static final int PARTITIONS = 3; // one for each broker to lead

    @TempDir
    Path folder;

    private final FaultyDisk disk = new FaultyDisk();
    private final Set<Integer> written = new ConcurrentSkipListSet<>();

    /** What the next leaders accept while a broker closes its logs must not be half in them. */
    @Test
    void allReplicasAreInSyncAgainAfterTheStart() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of()).withDisk(1, disk)) {
            cluster.start(1, 2, 3);
            create(cluster.bootstrap());
            try (MiniKafkaProducer<String, String> producer = new Clients(cluster.bootstrap()).producer()) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    write(producer, partition);
                }
                disk.onForce(file -> {
                    if (cluster.quorum().image().brokers().get(1).state() != BrokerImage.State.ACTIVE) {
                        writeToFlushed(file, producer);
                    }
                });

                cluster.stop(1);
                disk.onForce(file -> {});
                cluster.start(1);
            }

            assertThat(written).hasSize(PARTITIONS);
            assertThat(cluster.quorum().image().existing("orders").replicas())
                    .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAControlledShutdownHandsThePartitionsOverAndNeitherLosesRecords(boolean isControlled) throws Exception {
        Map<String, String> settings = Map.of("controlled.shutdown.enable", Boolean.toString(isControlled));
        try (CapturedLog log = new CapturedLog();
                TestCluster cluster = new TestCluster(folder, 3, settings)) {
            cluster.start(1, 2, 3);
            create(cluster.bootstrap());
            try (MiniKafkaProducer<String, String> producer = new Clients(cluster.bootstrap()).producer()) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    write(producer, partition);
                }

                cluster.stop(3);

                for (int partition = 0; partition < PARTITIONS; partition++) {
                    assertThat(producer.send(new ProducerRecord<>("orders", partition, null, "value"))
                                    .get()
                                    .offset())
                            .isEqualTo(10);
                }
            }
            cluster.start(3);
            assertThat(log.messages().stream().anyMatch(line -> line.startsWith("Broker 3 stops.")))
                    .isEqualTo(isControlled);
        }
    }

    /** A client that reads no responses delays the stop, after the broker has closed the connections of its followers. */
    @Test
    void aLeaderThatStopsSlowlyKeepsItsFollowersInSync() throws Exception {
        Map<String, String> settings = Map.of("controlled.shutdown.enable", "false", "min.insync.replicas", "1");
        try (TestCluster cluster = new TestCluster(folder, 3, settings)) {
            cluster.start(1, 2, 3);
            create(cluster.bootstrap());
            try (MiniKafkaProducer<String, String> producer = new Clients(cluster.bootstrap()).producer()) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    write(producer, partition);
                }
            }
            try (RawClient stalled = new RawClient(cluster.broker(3).address())) {
                for (int i = 0; i < 200; i++) {
                    stalled.send("rpc.discover", "{}");
                }
                await().pollDelay(Duration.ofSeconds(1))
                        .atMost(Duration.ofSeconds(30))
                        .until(stalled::hasUnread);
                cluster.stop(3);
            }

            await().atMost(Duration.ofSeconds(40))
                    .untilAsserted(() -> assertThat(
                                    cluster.quorum().image().existing("orders").replicas())
                            .allSatisfy(
                                    partition -> assertThat(partition.leader()).isIn(1, 2)));
        }
    }

    private static void create(String bootstrap) throws Exception {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrap))) {
            // An index without new entries is not flushed.
            NewTopic orders = new NewTopic("orders", PARTITIONS).withConfigs(Map.of("index.interval.bytes", "1"));
            admin.createTopic(orders).get();
        }
    }

    /** A log is flushed when its indexes are. */
    private void writeToFlushed(Path file, MiniKafkaProducer<String, String> producer) {
        String log = file.getParent().getFileName().toString();
        if (log.startsWith("orders-") && file.toString().endsWith(".timeindex")) {
            int partition = Integer.parseInt(log.substring("orders-".length()));
            if (written.add(partition)) {
                write(producer, partition);
            }
        }
    }

    private static void write(MiniKafkaProducer<String, String> producer, int partition) {
        try {
            for (int i = 0; i < 10; i++) { // so that each follower gets some
                producer.send(new ProducerRecord<>("orders", partition, null, "value"))
                        .get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
