package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(180)
final class ClusterPowerCutTest {
    @Test
    void onlyATopicThatCommitsWithoutAnFsyncMayHaveLostRecords(@TempDir Path folder) throws IOException {
        Map<String, String> settings = Map.of("log.flush.policy", "commit", "controlled.shutdown.enable", "false");
        try (TestCluster cluster = new TestCluster(folder, 3, settings)) {
            cluster.start(1, 2, 3);
            DamagedTopic.command(cluster.bootstrap(), "topics", "create", "safe");
            DamagedTopic.command(cluster.bootstrap(), "topics", "create", "fast", "--config", "flush.policy=os");
            cluster.awaitMetadata();
            for (int id = 1; id <= 3; id++) {
                cluster.stop(id);
                Files.delete(cluster.dataFolder(id).resolve("clean-shutdown"));
                Files.delete(cluster.dataFolder(id).resolve(".lock")); // it names the boot
            }

            cluster.start(1, 2, 3);

            cluster.awaitEverywhere(() -> List.of("safe", "fast").stream()
                    .allMatch(topic -> first(cluster, topic).isr().size() == 3));
            assertThat(first(cluster, "safe").lossyEpoch()).isNegative();
            assertThat(first(cluster, "fast").lossyEpoch()).isPositive();
        }
    }

    private static PartitionImage first(TestCluster cluster, String topic) {
        return cluster.quorum().image().existing(topic).replicas().get(0);
    }
}
