package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class DifferentDefaultsTest {
    @Test
    void doctorNamesEachDefaultOfTopicsThatDiffersOnce(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of("num.flush.threads", "{id}"));
        try (TestCluster cluster = new TestCluster(folder, 3, settings)) {
            cluster.start(1, 2, 3);
            String address = TestBroker.addressOf(cluster.broker(1));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(differences(address)).isEmpty());

            cluster.stop(3);
            settings.put("log.flush.policy", "os");
            settings.putAll(Map.of("num.partitions", "4", "log.retention.ms", "1000000"));
            cluster.start(3);
            setOnBroker2(cluster, "message.max.bytes", "5000");
            setOnBroker2(cluster, "leader.replication.throttled.rate", "5000");

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(differences(address))
                            .satisfiesExactly(
                                    line -> assertThat(line)
                                            .contains(
                                                    "retention",
                                                    "log.retention.ms is 604800000 on brokers 1, 2 and 1000000"),
                                    line -> assertThat(line)
                                            .endsWith("log.flush.policy is commit on brokers 1, 2 and os on broker 3"),
                                    line -> assertThat(line)
                                            .contains("message.max.bytes is ")
                                            .endsWith(" on brokers 1, 3 and 5000 on broker 2"),
                                    line -> assertThat(line)
                                            .endsWith("num.partitions is 1 on brokers 1, 2 and 4 on broker 3")));

            DamagedTopic.command(
                    address, "topics", "create", "fast", "--config", "unclean.leader.election.enable=true");
            assertThat(DamagedTopic.command(address, "doctor").out())
                    .contains("broker 3: because of log.flush.policy=os")
                    .doesNotContain("broker 1: because of log.flush.policy")
                    .contains("enable=true, an election can lose acknowledged records of fast");
        }
    }

    private static List<String> differences(String address) {
        return DamagedTopic.command(address, "doctor")
                .out()
                .lines()
                .filter(line -> line.matches("WARN +(defaults|retention) .*"))
                .toList();
    }

    private static void setOnBroker2(TestCluster cluster, String name, String value) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, "2"),
                            List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }
}
