package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.common.TopicPartition;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 leads a flooded partition, and broker 2 follows. Nothing else would sync it. */
@Tag("process")
@Timeout(120)
final class PacedFloodTest {
    private static final Map<String, String> SETTINGS = Map.of(
            "log.flush.policy", "os",
            "log.flush.offset.checkpoint.interval.ms", "600000",
            "replica.lag.time.max.ms", "600000",
            "disk.timeout.ms", "600000");

    private final SteppedDisk disk = new SteppedDisk();

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eachReplicaSyncsTheFloodAndWritesGoOnIfThatTakesLong(int broker, @TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 2, SETTINGS)) {
            cluster.withDisk(broker, disk).start(1, 2);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                    RawClient client = new RawClient(cluster.broker(1).address())) {
                admin.createTopics(List.of(new NewTopic("flood", Map.of(0, List.of(1, 2)))))
                        .all()
                        .get();
                cluster.awaitMetadata();
                produce(client);
                disk.hold(file -> file.toString().contains("flood-0")
                        && Thread.currentThread().getName().contains("flush"));
                TestLogs.presumeFlood(cluster.broker(broker)
                        .state()
                        .registry()
                        .replica(new TopicPartition("flood", 0))
                        .orElseThrow()
                        .log());

                produce(client);

                SteppedDisk.Step sync = await().atMost(Duration.ofSeconds(30))
                        .until(disk::next, Optional::isPresent)
                        .get();
                try {
                    assertThat(sync.kind()).isEqualTo("sync");
                    produce(client);
                } finally {
                    sync.pass().complete(null);
                }
            } finally {
                disk.release();
            }
        }
    }

    private static void produce(RawClient client) throws IOException {
        String params = "{acks:-1,partitions:[{topic:'flood',partition:0,records:[{value:'v'}]}]}";
        assertThat(client.call("produce", params).result().findValues("error")).isEmpty();
    }
}
