package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.RatisCluster;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How brokers find each other, with the real metadata log. */
@Timeout(240)
final class ClusterFormingTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private static JsonNode call(RawClient client, String method, String params) throws IOException {
        return client.call(method, params).result();
    }

    @Test
    @Tag("long")
    void brokersFindEachOtherAfterAllHaveMovedAlsoToTheAddressOfAnotherOne() throws IOException {
        List<Integer> ports = FreePorts.choose(5);
        String clusterId;
        // Clients get a port at which nobody listens. The brokers do not use it.
        try (RatisCluster before = new RatisCluster(folder, ports.subList(0, 3), "advertised.port=" + ports.get(4))) {
            before.start(1, 2, 3);
            try (RawClient client = before.connect(1)) {
                await().atMost(LIMIT)
                        .until(() -> call(client, "describeCluster", "{}")
                                        .get("voters")
                                        .size()
                                == 3);
                JsonNode metadata = call(client, "metadata", "{}");
                clusterId = metadata.get("clusterId").asText();
                assertThat(metadata.get("brokers").findValuesAsText("port"))
                        .containsOnly(ports.get(4).toString());
            }
        }

        try (RatisCluster after = new RatisCluster(folder, ports.subList(1, 4))) {
            after.start(1, 2, 3);

            try (RawClient client = after.connect(3)) {
                await().atMost(LIMIT).untilAsserted(() -> {
                    JsonNode cluster = call(client, "describeCluster", "{\"quorum\":true}");
                    assertThat(cluster.get("clusterId").asText()).isEqualTo(clusterId);
                    assertThat(cluster.get("brokers").findValues("port"))
                            .map(JsonNode::asInt)
                            .isEqualTo(ports.subList(1, 4));
                    JsonNode quorum = cluster.path("quorum");
                    assertThat(quorum.path("voters").findValuesAsText("logEndOffset"))
                            .hasSize(3)
                            .containsOnly(quorum.path("highWatermark").asText());
                });
            }
        }
    }

    @Test
    void aControllerGetsNoPartitionsAndItsBrokerDoesNotVote() throws IOException {
        int port = FreePorts.choose(1).get(0);
        String list = "controller.quorum.bootstrap.servers=localhost:" + port;
        String names = "controller.listener.names=CONTROLLER";

        try (Broker controller = TestBroker.start(
                        folder.resolve("controller"),
                        list,
                        names,
                        "process.roles=controller",
                        "port=" + port,
                        "listeners=CONTROLLER://127.0.0.1:" + port);
                Broker broker =
                        TestBroker.start(folder.resolve("broker"), list, names, "process.roles=broker", "broker.id=2");
                RawClient client = new RawClient(broker.address())) {
            assertThat(broker.clusterId()).isEqualTo(controller.clusterId());
            JsonNode metadata = call(client, "metadata", "{}");
            assertThat(metadata.get("brokers").findValuesAsText("id")).containsExactly("2");
            assertThat(metadata.get("topics").findValues("replicas"))
                    .map(JsonNode::toString)
                    .containsOnly("[2]");
            JsonNode quorum =
                    call(client, "describeCluster", "{\"quorum\":true}").get("quorum");
            assertThat(quorum.get("voters").findValuesAsText("id")).containsExactly("1");
            assertThat(quorum.get("observers").findValuesAsText("id")).containsExactly("2");
        }
    }

    @Test
    void theDefaultsOfTheControllerApplyWhereTheBrokerHasNone() throws IOException {
        int port = FreePorts.choose(1).get(0);
        String list = "controller.quorum.bootstrap.servers=localhost:" + port;
        String names = "controller.listener.names=CONTROLLER";
        String role = "process.roles=broker";

        try (Broker controller = TestBroker.start(
                        folder.resolve("controller"),
                        list,
                        names,
                        "process.roles=controller",
                        "port=" + port,
                        "listeners=CONTROLLER://127.0.0.1:" + port,
                        "num.partitions=5",
                        "default.replication.factor=1");
                Broker without = TestBroker.start(folder.resolve("two"), list, names, role, "broker.id=2");
                Broker with = TestBroker.start(
                        folder.resolve("three"),
                        list,
                        names,
                        role,
                        "broker.id=3",
                        "num.partitions=1",
                        "default.replication.factor=2");
                RawClient two = new RawClient(without.address());
                RawClient three = new RawClient(with.address())) {
            assertThat(with.clusterId()).isEqualTo(controller.clusterId());
            call(two, "createTopics", "{topics:[{name:'defaults'},{name:'chosen',partitions:2,replicationFactor:2}]}");
            call(three, "createTopics", "{topics:[{name:'own'}]}");

            assertThat(replicaCounts(two, "defaults")).containsExactly(1, 1, 1, 1, 1);
            assertThat(replicaCounts(two, "automatic")).containsExactly(1, 1, 1, 1, 1);
            assertThat(replicaCounts(two, "chosen")).containsExactly(2, 2);
            assertThat(replicaCounts(three, "own")).containsExactly(2);
        }
    }

    /** For each partition. A topic that does not exist is created automatically. */
    private static List<Integer> replicaCounts(RawClient client, String topic) throws IOException {
        return call(client, "metadata", "{topics:['" + topic + "'],autoCreate:true}")
                .get("topics")
                .findValues("replicas")
                .stream()
                .map(JsonNode::size)
                .toList();
    }
}
