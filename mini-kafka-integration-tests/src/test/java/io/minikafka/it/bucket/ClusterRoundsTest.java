package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.ClusterNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.broker.tool.LeaveCluster;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a cluster, while its brokers come and go. */
@Timeout(180)
final class ClusterRoundsTest {
    @TempDir
    private Path folder;

    @Test
    void theBackupOutlastsMovesAndARollingRestart() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.start(1, 2, 3);
            nodes.createTopic("orders", "1,2,3", "");
            nodes.createTopic("moving", "2", "");
            List<String> written = new ArrayList<>();

            for (int id = 1; id <= 3; id++) {
                int other = id % 3 + 1;
                nodes.produce(id, "moving", "m" + id);
                nodes.insist(
                        id,
                        "reassignPartitions",
                        "{partitions:[{topic:'moving',partition:0,replicas:[" + other + "]}]}");
                eventually()
                        .until(() -> nodes.partition(other, "moving")
                                .get("replicas")
                                .toString()
                                .equals("[" + other + "]"));
                nodes.awaitMetadata();
                nodes.stop(id);
                written.add("o" + id);
                nodes.produce(other, "orders", "o" + id);
                long before = System.currentTimeMillis();
                assertThat(nodes.save(other)).isGreaterThanOrEqualTo(before);
                nodes.start(id);
                eventually()
                        .until(() -> nodes.partition(other, "orders").get("isr").size() == 3);
                nodes.awaitMetadata();
            }

            for (int id = 1; id <= 3; id++) {
                long savedMs = nodes.save(id);
                JsonNode described = nodes.describe(id);
                assertThat(described.get("savedUpToMs").asLong()).isGreaterThanOrEqualTo(savedMs);
                assertThat(described.get("faults")).isEmpty();
                assertThat(described.get("warnings")).isEmpty();
            }
            nodes.stop(1, 2, 3);
            startCopy(nodes);
            assertThat(nodes.values(1, "orders")).isEqualTo(written);
            assertThat(nodes.values(1, "moving")).containsExactly("m1", "m2", "m3");
        }
    }

    /** Replaces broker 1 with a single broker that has the newest restore point, which has to be complete. */
    private static void startCopy(ClusterNodes nodes) throws IOException {
        ClusterNodes.delete(nodes.data(1));
        nodes.set(1, "cluster.brokers", null);
        nodes.restore(1, "--copy");
        nodes.set(1, "bucket.url", "");
        nodes.start(1);
    }

    @Test
    void aStopSavesBeforeThePartitionsLoseTheirLeader() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.setAll("bucket.interval.ms", "3600000");
            nodes.start(1, 2, 3);
            nodes.save(1); // or a repetition of the first round could save the records
            for (int id = 1; id <= 3; id++) {
                nodes.createTopic("on" + id, "" + id, "");
                nodes.produce(id, "on" + id, "a");
            }
            long beforeFirstStop = System.currentTimeMillis();

            for (int id : List.of(3, 1, 2)) {
                long startNanos = System.nanoTime();
                try (CapturedLog log = new CapturedLog()) {
                    nodes.stop(id);
                    assertThat(log.messages())
                            .as("the last round ends before its timeout")
                            .noneMatch(line -> line.matches("No restore point .*(\\d ms|TimeoutException).*"));
                }
                assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                        .as("the handover ends before its timeout")
                        .isLessThan(Duration.ofSeconds(30));
            }

            assertThat(nodes.newestPoint().unsaved()).isEmpty();
            assertThat(nodes.newestPoint().timeMs()).isGreaterThanOrEqualTo(beforeFirstStop);

            nodes.start(1, 2, 3);
            nodes.save(1);
            for (int id = 1; id <= 3; id++) {
                nodes.produce(id, "on" + id, "b");
            }
            nodes.stop(1, 2, 3);

            startCopy(nodes);
            for (int id = 1; id <= 3; id++) {
                assertThat(nodes.values(1, "on" + id)).containsExactly("a", "b");
            }
        }
    }

    @Test
    void aBrokerKeepsItsBucketWhenItFoundsAndLeavesACluster() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            nodes.set(1, "cluster.brokers", null);
            nodes.start(1);
            nodes.createTopic("orders", "1", "");
            nodes.produce(1, "orders", "alone");
            nodes.stop(1);

            nodes.set(1, "cluster.brokers", nodes.addresses());
            nodes.start(1, 2);
            nodes.produce(2, "orders", "together");
            nodes.save(2);
            nodes.stop(2);
            nodes.stop(1);
            assertThat(LeaveCluster.run(
                            nodes.options(1).toArray(new String[0]), System.out, System.err, () -> nodes.quorum))
                    .isZero();
            nodes.set(1, "cluster.brokers", null);
            nodes.start(1);
            nodes.produce(1, "orders", "alone again");
            nodes.stop(1);

            startCopy(nodes);
            assertThat(nodes.values(1, "orders")).containsExactly("alone", "together", "alone again");
        }
    }

    @Test
    @Tag("long")
    void brokersWithLoginsSaveBesideANodeThatIsOnlyAController() throws Exception {
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.setAll("cluster.brokers", null);
            nodes.setAll("controller.quorum.voters", "1@127.0.0.1:" + nodes.port(1));
            nodes.setAll(
                    "cluster.keystore.location", folder.resolve("cluster.p12").toString());
            nodes.setAll("process.roles", "broker");
            nodes.set(1, "process.roles", "controller");
            nodes.addFlag("--secure");
            nodes.start(1, 2, 3);
            https(nodes, 3, "createTopics", "{topics:[{name:'orders',replicationFactor:1,replicas:[{brokers:[3]}]}]}");
            https(nodes, 3, "produce", ClusterNodes.records("orders", "a"));

            for (int id = 1; id <= 3; id++) {
                https(nodes, id, "saveBucket", "{}");
                JsonNode described = https(nodes, id, "describeBucket", "{}");

                assertThat(described.get("faults")).isEmpty();
                assertThat(described.get("topics").valueStream())
                        .anyMatch(topic -> topic.get("name").asText().equals("orders")
                                && topic.get("bytes").asLong() > 0);
            }
        }
    }

    /** As {@link ClusterNodes#insist}, for the user admin. */
    private JsonNode https(ClusterNodes nodes, int id, String method, String params) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                null,
                new TrustStore(folder.resolve("cluster.pem"), TrustStore.PEM, "")
                        .trustManagers()
                        .getTrustManagers(),
                null);
        Path password = Stream.of(1, 2, 3)
                .map(node -> nodes.data(node).resolve("admin-password"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        byte[] login = ("admin:" + Files.readString(password).strip()).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + nodes.port(id) + "/rpc"))
                .header("Content-Type", "application/json")
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .POST(HttpRequest.BodyPublishers.ofString(RawClient.JSON
                        .readTree("{jsonrpc:'2.0',id:1,method:'" + method + "',params:" + params + "}")
                        .toString()))
                .build();
        HttpClient client = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        return eventually()
                .until(
                        () -> RawClient.JSON.readTree(client.send(request, HttpResponse.BodyHandlers.ofString())
                                .body()),
                        response -> response.findValue("error") == null)
                .get("result");
    }
}
