package io.minikafka.it.kafka;

import static io.minikafka.it.kafka.ListenerUsersOverHttpTest.RECORDS;
import static io.minikafka.it.kafka.ListenerUsersOverHttpTest.RECORDS_TYPE;
import static io.minikafka.it.kafka.ListenerUsersOverHttpTest.SCHEMA;
import static io.minikafka.it.kafka.ListenerUsersOverHttpTest.basic;
import static io.minikafka.it.kafka.ListenerUsersOverHttpTest.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two brokers with a listener for each other and one for clients. Partition 0 of the topic is on broker 2, partition 1 on broker 1. */
@Timeout(180)
final class ListenersOfClusterTest {
    private static final String TOPIC = "t";
    private static final String ANN = "listener.name.out.plain.sasl.jaas.config="
            + "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"secret\";";
    private static final String ADMIN_PASSWORD = "a password for tests";

    private final List<Integer> ports = FreePorts.choose(4);
    private final List<Broker> brokers = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        brokers.parallelStream().forEach(Broker::close);
    }

    private int inside(int id) {
        return ports.get(id - 1);
    }

    private int outside(int id) {
        return ports.get(id + 1);
    }

    private static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private void start(String outsideProtocol, String... more) {
        start(id -> {
            List<String> settings = new ArrayList<>(List.of(more));
            settings.add("listeners=IN://127.0.0.1:%d,OUT://localhost:%d".formatted(inside(id), outside(id)));
            settings.add("listener.security.protocol.map=IN:PLAINTEXT,OUT:" + outsideProtocol);
            settings.add("inter.broker.listener.name=IN");
            return settings;
        });
    }

    private void start(IntFunction<List<String>> settings) {
        CompletableFuture.allOf(IntStream.of(1, 2)
                        .mapToObj(id -> CompletableFuture.runAsync(
                                () -> start(id, settings.apply(id)), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private void start(int id, List<String> own) {
        List<String> all = new ArrayList<>(own);
        all.addAll(List.of(
                "broker.id=" + id,
                "port=" + inside(id),
                "offsets.topic.num.partitions=2",
                "broker.session.timeout.ms=30000"));
        all.add("cluster.brokers=127.0.0.1:%d,127.0.0.1:%d".formatted(inside(1), inside(2)));
        try {
            brokers.add(TestBroker.start(folder.resolve("broker-" + id), all.toArray(String[]::new)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> outsideAddresses() {
        return List.of("localhost:" + outside(1), "localhost:" + outside(2));
    }

    private void writeAndRead(ListenerClients outside) throws Exception {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(outside.brokers()).hasSameElementsAs(outsideAddresses()));
        try (Admin admin = outside.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(2), 1, List.of(1)))))
                    .all()
                    .get();
        }
        outside.write(TOPIC, 0, "a");
        outside.write(TOPIC, 1, "b");
        assertThat(outside.read(TOPIC, 2)).containsExactlyInAnyOrder("a", "b");
    }

    /** All that a response names, as HOST:PORT. */
    private static List<String> named(JsonNode response) {
        return response.findParents("host").stream()
                .map(each -> each.get("host").asText() + ":" + each.get("port"))
                .toList();
    }

    @Test
    void eachResponseNamesBrokersByTheListenerOfTheRequest() throws Exception {
        start("PLAINTEXT");
        writeAndRead(ListenerClients.at(outside(1)));
        List<String> leader = List.of("localhost:" + outside(2));
        String offsets = "partitions:[{topic:'t',partition:0,timestamp:'latest'}]";

        assertThat(ListenerClients.at(inside(1)).brokers())
                .containsExactlyInAnyOrder("127.0.0.1:" + inside(1), "127.0.0.1:" + inside(2));
        try (RawClient first = new RawClient(at(outside(1)));
                RawClient second = new RawClient(at(outside(2)));
                RawHttp http = new RawHttp(at(outside(1)))) {
            for (String params : List.of("{}", "{forwardTo:2}")) {
                assertThat(named(first.call("metadata", params).result())).isEqualTo(outsideAddresses());
                assertThat(named(first.call("describeCluster", params).result().get("brokers")))
                        .isEqualTo(outsideAddresses());
            }
            assertThat(named(http.rpc("metadata", "{}"))).isEqualTo(outsideAddresses());
            assertThat(named(first.call("findCoordinator", "{keyType:'group',key:'readers',forwardTo:2}")
                            .result()))
                    .hasSize(1)
                    .isSubsetOf(outsideAddresses());
            assertThat(named(first.call("listOffsets", "{" + offsets + "}").result()))
                    .isEqualTo(leader);
            assertThat(named(second.call("listOffsets", "{forwardTo:1," + offsets + "}")
                            .result()))
                    .isEqualTo(leader);
        }
        assertThat(leaderInProduce()).isEqualTo(leader);
        assertThat(leaderInFetch()).isEqualTo(leader);
    }

    private List<String> leaderInProduce() throws IOException {
        try (RawKafka kafka = new RawKafka(at(outside(1)))) {
            ProduceResponse response = (ProduceResponse)
                    kafka.call(RawKafka.write(new TopicProduceData().setName(TOPIC), ByteBuffer.allocate(0), 1, 12));
            return response.data().nodeEndpoints().stream()
                    .map(node -> node.host() + ":" + node.port())
                    .toList();
        }
    }

    private List<String> leaderInFetch() throws Exception {
        try (RawKafka kafka = new RawKafka(at(outside(1)));
                Admin admin = ListenerClients.at(outside(1)).admin()) {
            Uuid id = admin.describeTopics(List.of(TOPIC))
                    .allTopicNames()
                    .get()
                    .get(TOPIC)
                    .topicId();
            Map<TopicPartition, FetchRequest.PartitionData> asked = Map.of(
                    new TopicPartition(TOPIC, 0), new FetchRequest.PartitionData(id, 0, 0, 1000, Optional.empty()));
            FetchResponse response = (FetchResponse) kafka.call(
                    FetchRequest.Builder.forConsumer((short) 16, 0, 0, asked).build((short) 16));
            return response.data().nodeEndpoints().stream()
                    .map(node -> node.host() + ":" + node.port())
                    .toList();
        }
    }

    @Test
    void brokersAtAnOpenListenerNeedNoKeyForClientsThatLogIn() throws Exception {
        start("SASL_PLAINTEXT", ANN, "admin.password=" + ADMIN_PASSWORD);

        writeAndRead(ListenerClients.at(outside(1)).withPlain("SASL_PLAINTEXT", "ann", "secret"));

        assertThat(streamedFromTheOtherBroker()).isEqualTo("a");
        annUsesHttpAtBothBrokers();
    }

    @Test
    void brokersWithAKeyKnowEachOtherAtAPlaintextListenerWhereOthersAreAnonymous() throws Exception {
        Path key = folder.resolve("cluster.p12");
        ClusterKeyFiles.make(key, folder.resolve("cluster.pem"));
        start(
                "SASL_PLAINTEXT",
                ANN,
                "admin.password=" + ADMIN_PASSWORD,
                "authorization=acl",
                "super.users=User:ann",
                "cluster.keystore.location=" + key);

        writeAndRead(ListenerClients.at(outside(1)).withPlain("SASL_PLAINTEXT", "ann", "secret"));

        assertThat(streamedFromTheOtherBroker()).isEqualTo("a");
        annUsesHttpAtBothBrokers();
        try (RawHttp anonymous = new RawHttp(at(inside(1)))) {
            assertThat(anonymous
                            .rpc("listOffsets", "{partitions:[{topic:'t',partition:0,timestamp:'latest'}]}")
                            .toString())
                    .contains("TOPIC_AUTHORIZATION_FAILED");
        }
    }

    /** One of the brokers has to forward each request. */
    private void annUsesHttpAtBothBrokers() throws IOException {
        String ann = basic("ann", "secret");
        for (int port : List.of(outside(1), outside(2))) {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> assertThat(post(port, "/subjects/t-value/versions", ann, "application/json", SCHEMA)
                                            .body())
                                    .contains("\"version\":1"));
            assertThat(post(port, "/topics/t/partitions/0", ann, RECORDS_TYPE, RECORDS)
                            .status())
                    .isEqualTo(200);
        }
    }

    private String streamedFromTheOtherBroker() throws IOException {
        String login = Base64.getEncoder().encodeToString(("admin:" + ADMIN_PASSWORD).getBytes(StandardCharsets.UTF_8));
        try (RawHttp http = new RawHttp(at(outside(1)))) {
            http.send(http.head("GET", "/topics/t/stream?from=earliest&partition=0", "Authorization: Basic " + login)
                    + "\r\n");
            assertThat(http.readHead().status()).isEqualTo(200);
            return http.readRecord().json().get("value").asText();
        }
    }

    @Test
    void brokersUseTheAddressesOfTheirListAndClientsGetTheAdvertisedOnes() throws IOException {
        start(id -> List.of("advertised.host=localhost", "advertised.port=" + outside(id))); // where nobody listens

        try (RawClient client = new RawClient(at(inside(1)))) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> named(client.call("metadata", "{}").result()).equals(outsideAddresses()));
        }
    }
}
