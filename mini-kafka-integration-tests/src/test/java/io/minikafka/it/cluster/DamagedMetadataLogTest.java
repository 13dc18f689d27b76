package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.RatisCluster;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
final class DamagedMetadataLogTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void theBrokerNamesTheFileAndARemedyThatWorks(@TempDir Path folder) throws IOException {
        try (RatisCluster cluster = new RatisCluster(folder, FreePorts.choose(3), "offsets.topic.num.partitions=1")) {
            cluster.start(1, 2, 3);
            cluster.stop(3);
            Path quorum = cluster.dataFolder(3).resolve("quorum");
            Path damaged = damageFirstEntry(quorum);

            assertThatThrownBy(() -> cluster.start(3))
                    .hasMessageContaining(damaged + " is damaged at position 8.")
                    .hasMessageContaining("move " + quorum + " out of the data folder and start again");

            Files.move(quorum, folder.resolve("damaged"));
            cluster.start(3);

            try (RawClient client = cluster.connect(3)) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(client.call("describeCluster", "{}")
                                        .result()
                                        .get("voters"))
                                .hasSize(3));
                cluster.stop(1);
                BrokerTestBase.createTopic(client, "needs-the-vote-of-broker-3", 1);
            }
        }
    }

    private static Path damageFirstEntry(Path quorum) throws IOException {
        try (Stream<Path> files = Files.walk(quorum)) {
            Path segment = files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
            byte[] content = Files.readAllBytes(segment);
            content[12] ^= 1;
            return Files.write(segment, content);
        }
    }
}
