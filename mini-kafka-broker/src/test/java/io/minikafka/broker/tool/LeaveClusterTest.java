package io.minikafka.broker.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.CommandJson;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TestMirrors;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.rpc.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two of three brokers are lost for good. */
@Timeout(120)
@Tag("slow")
final class LeaveClusterTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int leave(Path data, MemoryQuorum quorum, String... more) throws IOException {
        Files.createDirectories(data.resolve("quorum")); // which is in memory here
        String[] args = {"--broker-id", "1", "--data-dir", data.toString()};
        String[] all = Stream.of(args, more).flatMap(Arrays::stream).toArray(String[]::new);
        return LeaveCluster.run(
                all, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), () -> quorum);
    }

    private static String call(Broker broker, String method, String params) throws Exception {
        String request = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":" + params + "}";
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(
                                        "http://127.0.0.1:" + broker.address().getPort() + "/rpc"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(request))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static void write(Broker broker, String value) throws Exception {
        assertThat(call(
                        broker,
                        "produce",
                        "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"records\":[{\"value\":\"" + value
                                + "\"}]}]}"))
                .contains("baseOffset");
    }

    private static String read(Broker broker) throws Exception {
        return call(
                broker,
                "fetch",
                "{\"format\":\"json\",\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":0}]}");
    }

    private static PartitionImage partition(TestCluster cluster) {
        return cluster.quorum().image().existing("orders").replicas().get(0);
    }

    @Test
    void theThirdFoundsANewClusterWithAllThatItHas() throws Exception {
        int lastEpoch;
        Path next = folder.resolve("next");
        try (TestCluster lost = TestCluster.start(folder.resolve("lost"), 3)) {
            lost.broker(1)
                    .state()
                    .topics()
                    .create(Access.BROKER, Topics.Spec.withDefaults("orders"))
                    .join();
            write(lost.broker(1), "first");
            call(
                    lost.broker(1),
                    "alterConfigs",
                    "{\"brokers\":[{\"set\":{\"log.roll.ms\":\"7000001\"}},{\"id\":1,\"set\":{\"log.retention.ms\":\"7000002\"}}]}");
            lost.stop(2); // there is another epoch in the log then
            write(lost.broker(1), "second");
            lost.start(2);
            lost.stop(1);
            lastEpoch = partition(lost).leaderEpoch();

            assertThat(leave(lost.dataFolder(1), lost.quorum()))
                    .as(err.toString(UTF_8))
                    .isZero();
            assertThat(out.toString(UTF_8)).contains("may lack their last records: ", "orders-0");
            assertThat(lost.dataFolder(1).resolve("meta.json")).content().contains("\"formatVersion\" : 8,");
            Files.createDirectories(next);
            Files.move(lost.dataFolder(1), next.resolve("broker-1"));
        }

        BrokerConfig single = BrokerConfig.of(Map.of(
                "broker.id",
                "1",
                "port",
                "0",
                "data.dir",
                next.resolve("broker-1").toString()));
        try (Broker alone = Broker.start(single)) {
            assertThat(read(alone)).containsSubsequence("first", "second");
            assertThat(call(alone, "describeConfigs", "{\"topics\":[\"orders\"]}"))
                    .contains("7000001", "7000002");
        }

        try (TestCluster found = TestCluster.start(next, 3)) {
            assertThat(partition(found).leaderEpoch()).isGreaterThan(lastEpoch);
            write(found.broker(2), "third");
            found.awaitEverywhere(() -> partition(found).isr().size() == 3);
            assertThat(read(found.broker(3))).containsSubsequence("first", "second", "third");
        }
    }

    @Test
    void aMirrorGoesWithTheBrokerAndItsLoginIsNeverShown() throws Exception {
        Path data = folder.resolve("next").resolve("broker-1");
        TopicMirror copied = new TopicMirror("move", "theirs", true, Map.of());
        Map<String, String> login = Map.of("user", "the-mirrors-user"); // a cluster without a key refuses a password
        MirrorImage mirror;
        try (TestCluster lost = TestCluster.start(folder.resolve("lost"), 2)) {
            String clusterId =
                    call(lost.broker(2), "metadata", "{}").replaceAll("(?s).*\"clusterId\":\"([^\"]+).*", "$1");
            String create = Json.text(json -> CommandJson.write(
                    json,
                    new MirrorCommand.Create(TestMirrors.mirror("move", login, 1), TestMirrors.FIRST_PRODUCER_ID)));
            assertThat(call(
                            lost.broker(1),
                            "changeMetadata",
                            "{\"clusterId\":\"" + clusterId + "\",\"command\":" + create + "}"))
                    .contains("\"result\"");
            lost.broker(2)
                    .state()
                    .topics()
                    .createMirrored(Topics.Spec.withDefaults("orders"), copied, 0)
                    .join();
            mirror = lost.quorum().image().existingMirror("move");

            assertThat(mirror.sourceConfig()).isEqualTo(login);
            assertThat(call(
                            lost.broker(2),
                            "followMetadata",
                            "{\"clusterId\":\"" + clusterId + "\",\"version\":0,\"maxWaitMs\":10000}"))
                    .contains("sharesProducerIds")
                    .doesNotContain(login.get("user"));
            lost.stop(1);
            assertThat(leave(lost.dataFolder(1), lost.quorum())).isZero();
            Files.createDirectories(data.getParent());
            Files.move(lost.dataFolder(1), data);
        }
        assertThat(data.resolve("topics.json")).content().doesNotContain(login.get("user"));

        try (TestCluster found = TestCluster.start(data.getParent(), 1)) {
            assertThat(found.quorum().image().existingMirror("move")).isEqualTo(mirror);
            assertThat(found.quorum().image().existing("orders").mirror()).hasValue(copied);
            assertThat(data.resolve("mirror-sources.json")).doesNotExist();
        }
    }

    @Test
    void whatOnlyTheOthersHadIsNotGivenUpSilently() throws Exception {
        try (TestCluster lost = TestCluster.start(folder, 3)) {
            lost.stop(1);
            lost.broker(2)
                    .state()
                    .topics()
                    .create(Access.BROKER, Topics.Spec.withDefaults("new"))
                    .join();
            Path data = lost.dataFolder(1);

            assertThat(leave(data, lost.quorum())).isEqualTo(1);
            assertThat(err.toString(UTF_8)).contains("only other brokers had new-0; --lose-data gives them up");
            assertThat(data.resolve("topics.json")).doesNotExist();

            assertThat(leave(data, lost.quorum(), "--lose-data")).isZero();
            assertThat(out.toString(UTF_8)).contains("empty, because only other brokers had them: new-0");
            assertThat(data.resolve("topics.json")).content().contains("\"new\"");
        }
    }
}
