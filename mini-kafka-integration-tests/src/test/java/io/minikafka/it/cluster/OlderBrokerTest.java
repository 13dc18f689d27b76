package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Share groups are stored outside the metadata, and still keep a broker without them out of the cluster. */
@Timeout(60)
final class OlderBrokerTest {
    @TempDir
    private Path folder;

    @Test
    void theFirstShareGroupRaisesTheFormatOfTheCluster() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 1)) {
            assertThat(cluster.quorum().image().format()).isLessThan(MetadataFormat.QUEUES);

            createShareGroup(cluster.broker(1));

            assertOlderBrokerIsRefused(cluster);
        }
    }

    @Test
    void theShareGroupsOfASingleBrokerRaiseTheFormatOfTheClusterThatItFounds() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1, Map.of())) {
            try (Broker single = TestBroker.start(cluster.dataFolder(1))) {
                createShareGroup(single);
            }

            cluster.start(1);

            assertOlderBrokerIsRefused(cluster);
        }
    }

    @Test
    void theSettingNormalizeRaisesTheFormatOfTheCluster() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 1);
                RawClient client = new RawClient(cluster.broker(1).address())) {
            await().until(() ->
                    client.call("alterSubjects", "{normalize:true}").envelope().has("result"));

            assertThat(cluster.quorum().image().format()).isEqualTo(MetadataFormat.REGISTRY_FIELDS);
        }
    }

    @Test
    void whatAnOlderLeaderOfTheRegistryWouldIgnoreIsRefused() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 1);
                RawClient client = new RawClient(cluster.broker(1).address())) {
            registerOlderBroker(client, cluster);

            await().untilAsserted(() -> assertThat(client.call("getSchema", "{id:1,resolved:true}")
                            .envelope()
                            .toString())
                    .contains("all brokers have to be upgraded"));
            assertThat(client.call("alterSubjects", "{normalize:true}")
                            .envelope()
                            .toString())
                    .contains("all brokers have to be upgraded");
        }
    }

    @Test
    void aSchemaThatAnOlderBrokerCannotParseIsRefused() throws IOException {
        String register =
                "{subject:'s%1$d',schemaType:'JSON',schema:'{\\\"$schema\\\":\\\"http://json-schema.org/draft-0%1$d/schema#\\\"}'}";
        try (TestCluster cluster = TestCluster.start(folder, 1);
                RawClient client = new RawClient(cluster.broker(1).address())) {
            await().until(() -> client.call("registerSchema", register.formatted(6))
                    .envelope()
                    .has("result"));
            registerOlderBroker(client, cluster);

            assertThat(client.call("registerSchema", register.formatted(3))
                            .envelope()
                            .toString())
                    .contains("the brokers [2] have to be upgraded");
            assertThat(client.call("registerSchema", register.formatted(4))
                            .result()
                            .get("id")
                            .asInt())
                    .isEqualTo(2);
        }
    }

    @Test
    void aFailoverDoesNotWaitForTheUpgrade() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"));
                TestCluster cluster = TestCluster.start(folder.resolve("cluster"), 1);
                RawClient client = new RawClient(cluster.broker(1).address())) {
            registerOlderBroker(client, cluster);
            client.call("createMirror", "{name:'move',source:'" + TestBroker.addressOf(source) + "'}")
                    .result();

            JsonNode result = client.call("alterMirror", "{name:'move',action:'promote',force:true}")
                    .result();

            assertThat(result.get("warnings").toString()).contains("records and offsets may be missing");
            assertThat(cluster.quorum().image().existingMirror("move").forced()).isTrue();
            assertThat(cluster.quorum().image().format()).isEqualTo(MetadataFormat.MIRRORS);
        }
    }

    private static void registerOlderBroker(RawClient client, TestCluster cluster) throws IOException {
        Broker controller = cluster.broker(1);
        client.call(
                        "registerBroker",
                        "{clusterId:'" + controller.clusterId()
                                + "',brokerId:2,folderId:'old',host:'127.0.0.1',port:"
                                + controller.address().getPort() + ",format:8}")
                .result();
        cluster.awaitMetadata();
    }

    /** The request that creates the group waits for the controller, and does not fail. */
    private static void createShareGroup(Broker broker) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            client.call("createTopics", "{topics:[{name:'jobs',partitions:1}]}").result();
            await().until(() -> client.call("listGroups", "{}").envelope().has("result"));

            JsonNode answer = client.call(
                            "shareGroupHeartbeat",
                            "{groupId:'mailers',memberId:'ann',memberEpoch:0,subscribedTopics:['jobs']}")
                    .envelope();

            assertThat(answer.has("result")).as(answer.toString()).isTrue();
        }
    }

    private static void assertOlderBrokerIsRefused(TestCluster cluster) throws IOException {
        Broker controller = cluster.broker(1);
        try (RawClient older = new RawClient(controller.address())) {
            JsonNode error = older.call(
                            "registerBroker",
                            "{clusterId:'" + controller.clusterId()
                                    + "',brokerId:2,folderId:'new',host:'127.0.0.1',port:"
                                    + controller.address().getPort() + ",format:3}")
                    .envelope()
                    .path("error");

            assertThat(error.path("code").asInt()).isEqualTo(35);
            assertThat(error.path("message").asText()).contains("upgrade the broker");
            assertThat(cluster.quorum().image().brokers()).containsOnlyKeys(1);
        }
    }
}
