package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class FeatureStartTest {

    @Test
    void featuresWriteAndDeliverNothingWhileTheStartStillWaits(@TempDir Path folder) throws IOException {
        try (TestCluster cluster =
                new TestCluster(folder, 2, Map.of("create.topics", "first:1:1;second:1:2")).foundedBy(1)) {
            CompletableFuture<Broker> waiting = cluster.startLater(1);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Files.exists(cluster.dataFolder(1).resolve("first-0")));

            try (RawClient client = new RawClient(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    cluster.config(1).listeners().first().port()))) {
                assertThat(List.of(
                                client.call("describeMirrors", "{}"),
                                client.call("listSchemas", "{forwardTo:1}"),
                                client.call("receive", "{group:'mailers',topics:['first'],maxWaitMs:0}")))
                        .allSatisfy(answer ->
                                assertThat(answer.envelope().toString()).contains("the broker is starting"));
            } finally {
                cluster.start(2);
                waiting.join();
            }
        }
    }
}
