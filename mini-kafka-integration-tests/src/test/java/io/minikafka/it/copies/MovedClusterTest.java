package io.minikafka.it.copies;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static io.minikafka.it.BrokerTestBase.fetchJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.RatisCluster;
import io.minikafka.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The metadata log still changes its files after the logs have closed. */
@Timeout(180)
final class MovedClusterTest {
    @Test
    void aBrokerOfAClusterMovesInTwoPasses(@TempDir Path folder) throws Exception {
        List<Integer> ports = FreePorts.choose(1);
        String small = "offsets.topic.num.partitions=1";
        try (RatisCluster before = new RatisCluster(folder.resolve("before"), ports, small);
                RatisCluster after = new RatisCluster(folder.resolve("after"), ports, small)) {
            before.start(1);
            try (RawClient client = before.connect(1)) {
                createTopic(client, "deleted", 1);
                Directories.copy(before.dataFolder(1), after.dataFolder(1));
                client.call("deleteTopics", "{topics:['deleted']}");
                createTopic(client, "t", 1);
                client.call("produce", "{partitions:[{topic:'t',partition:0,records:[{value:'moved'}]}]}");
            }
            before.stop(1);
            Directories.copy(before.dataFolder(1), after.dataFolder(1));

            after.start(1);

            try (RawClient client = after.connect(1)) {
                await().untilAsserted(() ->
                        assertThat(fetchJson(client, "t", 0, 0).toString()).contains("moved"));
            }
            assertThat(after.dataFolder(1).resolve("leftovers/deleted-0")).isDirectory();
        }
    }
}
