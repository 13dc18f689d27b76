package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a broker of a cluster tells about itself and its replicas. */
@Timeout(120)
final class ClusterHealthTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private TestCluster cluster;

    @BeforeEach
    void startCluster() {
        cluster = TestCluster.start(folder, 3);
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    private HttpResponse<String> get(int broker, String path) throws Exception {
        URI uri = URI.create("http://" + TestBroker.addressOf(cluster.broker(broker)) + path);
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** The sum over all brokers that run. */
    private long metric(String name, int... brokers) throws Exception {
        long sum = 0;
        for (int broker : brokers) {
            sum += get(broker, "/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("minikafka_cluster_" + name + " "))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                    .sum();
        }
        return sum;
    }

    @Test
    void noBrokerIsReadyWithoutAMajorityOfTheVoters() throws Exception {
        for (int id : List.of(1, 2, 3)) {
            await().atMost(LIMIT).until(() -> get(id, "/health/in-sync").statusCode() == 200);
        }

        cluster.quorum().cutOff(2);
        cluster.quorum().cutOff(3);

        for (int id : List.of(1, 2, 3)) {
            await().atMost(LIMIT).untilAsserted(() -> {
                HttpResponse<String> response = get(id, "/health/ready");
                assertThat(response.statusCode()).isEqualTo(503);
                assertThat(response.body()).contains("controller");
            });
            assertThat(get(id, "/health/in-sync").statusCode()).isEqualTo(503);
            assertThat(get(id, "/health/in-sync?ignoreController=true").body()).isEqualTo("{\"status\":\"in sync\"}");
            assertThat(get(id, "/health/ready?ignoreController=true").statusCode())
                    .isEqualTo(200);
        }

        cluster.quorum().reconnect(2);
        for (int id : List.of(1, 2, 3)) {
            await().atMost(LIMIT).until(() -> get(id, "/health/ready").statusCode() == 200);
        }
    }

    @Test
    void aLeaderWithoutAControllerDoesNotTellAConsumerThatItsOffsetIsBeyondTheEnd() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
        }
        await().atMost(LIMIT).until(() -> fetchBeyondTheEnd().contains("OFFSET_OUT_OF_RANGE"));

        cluster.quorum().cutOff(2);
        cluster.quorum().cutOff(3);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(fetchBeyondTheEnd())
                        .contains("has lost the controller")
                        .doesNotContain("OFFSET_OUT_OF_RANGE"));
        cluster.quorum().reconnect(2);
        await().atMost(LIMIT).until(() -> fetchBeyondTheEnd().contains("OFFSET_OUT_OF_RANGE"));
    }

    /** The responses of all brokers, because the leader may have changed. */
    private String fetchBeyondTheEnd() throws IOException {
        StringBuilder responses = new StringBuilder();
        for (int id : List.of(1, 2, 3)) {
            try (RawHttp client = new RawHttp(cluster.broker(id).address())) {
                responses.append(
                        client.rpc("fetch", "{format:'json',partitions:[{topic:'orders',partition:0,offset:5}]}"));
            }
        }
        return responses.toString();
    }

    @Test
    void theMetricsTellWhichPartitionsLackReplicas() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("orders", 6, (short) 3), new NewTopic("alone", 3, (short) 1)))
                    .all()
                    .get();
        }
        int[] all = {1, 2, 3};
        int partitions = cluster.quorum().image().topics().values().stream()
                .mapToInt(TopicImage::partitionCount)
                .sum();
        await().atMost(LIMIT).until(() -> metric("leaders", all) == partitions);
        await().atMost(LIMIT).until(() -> metric("under_replicated_partitions", all) == 0);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(metric("active_controller", all)).isEqualTo(1));

        cluster.stop(3);

        int[] left = {1, 2};
        await().atMost(LIMIT).until(() -> metric("under_replicated_partitions", left) == partitions - 3);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(metric("offline_partitions", 1)).isEqualTo(1));
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(metric("under_min_isr_partitions", left)).isZero());
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(metric("isr_shrinks_total", left)).isPositive());

        cluster.start(3);

        await().atMost(LIMIT).until(() -> metric("under_replicated_partitions", all) == 0);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(metric("isr_expands_total", left)).isPositive());
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(metric("offline_partitions", all)).isZero());
    }
}
