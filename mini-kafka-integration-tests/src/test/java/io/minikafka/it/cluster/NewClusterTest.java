package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.TopicNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class NewClusterTest {
    @TempDir
    Path folder;

    /** It begins with one voter and one copy of everything. Nobody should kill that broker because all seems to be well. */
    @Test
    void itsBrokersAreReadyWhenTheClusterCanLoseAnyOfThem() {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of())) {
            cluster.startUnsettled(1, 2, 3);

            cluster.broker(2).awaitReady();

            assertThat(cluster.quorum().voters()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(cluster.quorum()
                            .image()
                            .existing(TopicNames.CONSUMER_OFFSETS)
                            .replicas())
                    .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3));
        }
    }

    /** If the only voter ended, the others would wait for it, and for what it has acknowledged. */
    @Test
    void itsBrokersTakeNoRecordsWhileOnlyOneOfThemVotes() {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of())) {
            CompletableFuture<Void> voters = cluster.quorum().delayVoters();

            List<CompletableFuture<Broker>> starts =
                    IntStream.rangeClosed(1, 3).mapToObj(cluster::startLater).toList();

            await().until(() -> cluster.quorum().image().topics().containsKey(TopicNames.CONSUMER_OFFSETS));
            assertWaits(starts);
            voters.complete(null);
            starts.forEach(CompletableFuture::join);
        }
    }

    @Test
    void brokersThatComeAfterItsFirstOneWaitForVotersToo() {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of()).foundedBy(1)) {
            cluster.start(1);
            CompletableFuture<Void> voters = cluster.quorum().delayVoters();

            List<CompletableFuture<Broker>> starts = IntStream.of(2, 3)
                    .mapToObj(cluster.foundedBy(3)::startLater)
                    .toList();

            await().until(() -> cluster.quorum().image().brokers().size() == 3);
            assertWaits(starts);
            voters.complete(null);
            starts.forEach(CompletableFuture::join);
        }
    }

    private static void assertWaits(List<CompletableFuture<Broker>> starts) {
        await().during(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(starts).noneMatch(CompletableFuture::isDone));
    }
}
