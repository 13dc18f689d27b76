package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.Executable;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.FreePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three processes with {@code --secure}, which know each other by {@code cluster.p12}; clients and strangers. The first
 * one has Java's TLS, the others netty-tcnative.
 */
@Timeout(180)
@Tag("process")
@Tag("black-box")
final class SecureClusterTest {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final byte[] HTTP2 =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);
    private static final String SENDER = "clusterId:'c',brokerId:2,brokerEpoch:1";

    @TempDir
    private static Path folder;

    private static ProcessCluster cluster;
    private static String admin;
    private static String ann;

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = new ProcessCluster(folder, FreePorts.choose(IDS.size()))
                .set("cluster.keystore.location=" + folder.resolve("cluster.p12"), "offsets.topic.num.partitions=4");
        IDS.forEach(id -> cluster.node(id).flag("--secure"));
        List<String> alwaysOnJava = BrokerProcess.withNativeTls();
        alwaysOnJava.add(0, Executable.ON_JAVA); // the executable has no netty-tcnative
        cluster.node(2).program(alwaysOnJava);
        cluster.node(3).program(BrokerProcess.withNativeTls());
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        cluster.start(1, 2, 3);
        assertThat(cluster.process(2).err()).contains("netty-tcnative encrypts connections");
        assertThat(cluster.process(2).out()).contains("TLS certificate " + folder.resolve("cluster.pem"));
        List<Path> passwords = IDS.stream()
                .map(id -> cluster.data(id).resolve("admin-password"))
                .filter(Files::exists)
                .toList();
        assertThat(passwords).as("the first user is made once").hasSize(1);
        admin = "admin:" + Files.readString(passwords.get(0)).strip();
        ann = "ann:"
                + rpc(1, admin, "createUser", "{name:'ann'}")
                        .at("/result/password")
                        .asText();
        await().atMost(LIMIT)
                .until(() -> rpc(1, admin, "describeCluster", "{}")
                                .at("/result/voters")
                                .size()
                        == IDS.size());
        for (String topic : List.of("hers", "secret")) { // one copy of each partition, so that brokers ask each other
            requireNoError(rpc(
                    1, admin, "createTopics", "{topics:[{name:'" + topic + "',partitions:3,replicationFactor:1}]}"));
        }
        requireNoError(rpc(1, admin, "createAcls", "{acls:[" + acl("read") + "," + acl("write") + "]}"));
    }

    private static String acl(String operation) {
        return "{principal:'User:ann',operation:'" + operation + "',type:'topic',name:'hers'}";
    }

    private static void requireNoError(JsonNode answer) {
        assertThat(answer.toString()).doesNotContain("\"error\"");
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    private static SSLContext trusting() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        TrustStore trusted = new TrustStore(folder.resolve("cluster.pem"), TrustStore.PEM, "");
        context.init(null, trusted.trustManagers().getTrustManagers(), null);
        return context;
    }

    /** Each request pretends to come from a broker that speaks for admin, which must have no effect. */
    private static HttpResponse<String> http(int broker, String login, String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("https://127.0.0.1:" + cluster.port(broker) + path))
                .header("Content-Type", "application/json")
                .header(
                        "Mini-Kafka-User",
                        Base64.getEncoder().encodeToString("127.0.0.1 User:admin".getBytes(StandardCharsets.UTF_8)))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        return HttpClient.newBuilder()
                .sslContext(trusting())
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        (body.isEmpty() ? request : request.POST(HttpRequest.BodyPublishers.ofString(body))).build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    /** @param params JSON as {@link RawClient#JSON} reads it */
    private static JsonNode rpc(int broker, String login, String method, String params) throws Exception {
        String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":"
                + RawClient.JSON.readTree(params) + "}";
        return RawClient.JSON.readTree(http(broker, login, "/rpc", body).body());
    }

    private static String[] login(String... more) {
        List<String> all = new ArrayList<>(List.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                folder.resolve("cluster.pem").toString(),
                "user",
                "admin",
                "password",
                admin.split(":", 2)[1]));
        all.addAll(List.of(more));
        return all.toArray(new String[0]);
    }

    @Test
    void theBrokersCompareTheirRetentionAndOnlyAnAdministratorSeesIt() throws Exception {
        for (int id : IDS) {
            await().atMost(LIMIT).untilAsserted(() -> {
                JsonNode result = rpc(id, admin, "describeRetention", "{}").path("result");
                assertThat(result.path("nodes")).hasSameSizeAs(IDS);
                assertThat(result.path("differences")).isEmpty();
            });
        }
        assertThat(rpc(1, ann, "describeRetention", "{}").toString()).contains("CLUSTER_AUTHORIZATION_FAILED");
    }

    @Test
    void eachBrokerShowsAndDecodesOnlyTheSchemasOfHerTopics() throws Exception {
        for (String subject : List.of("hers-value", "secret-value")) {
            String schema = subject.startsWith("hers") ? "int" : "long";
            await().atMost(LIMIT)
                    .until(() -> rpc(
                                    1,
                                    admin,
                                    "registerSchema",
                                    "{subject:'" + subject + "',schema:'\"" + schema + "\"'}")
                            .has("result"));
        }
        String sevens = "{records:[{value:{base64:'AAAAAAEO'}},{value:{base64:'AAAAAAIO'}}]}"; // with the ids 1 and 2

        for (int id : IDS) {
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(rpc(id, admin, "decodeRecords", sevens).findValuesAsText("json"))
                        .containsExactly("7", "7");
                assertThat(rpc(id, ann, "decodeRecords", sevens).findValuesAsText("json"))
                        .containsExactly("7");
                assertThat(rpc(id, ann, "listSchemas", "{}").findValuesAsText("subject"))
                        .containsExactly("hers-value");
            });
        }
    }

    @Test
    void theLeadersOfAQueueCheckWhatTheWorkerMayDo() throws Exception {
        String bob = "bob:"
                + rpc(1, admin, "createUser", "{name:'bob'}")
                        .at("/result/password")
                        .asText();
        requireNoError(
                rpc(1, admin, "createTopics", "{topics:[{name:'jobs',replicationFactor:1,replicas:[{brokers:[2]}]}]}"));
        requireNoError(
                rpc(2, admin, "alterConfigs", "{groups:[{name:'his',set:{'share.auto.offset.reset':'earliest'}}]}"));
        requireNoError(rpc(1, admin, "produce", "{partitions:[{topic:'jobs',records:[{value:'job'}]}]}"));
        String read = "{principal:'User:bob',operation:'read',type:";
        requireNoError(rpc(
                2, admin, "createAcls", "{acls:[" + read + "'topic',name:'jobs'}," + read + "'group',name:'his'}]}"));
        String jobs = "{\"topics\":[\"jobs\"],\"maxWaitMs\":30000}";

        JsonNode received = await().atMost(LIMIT) // until both brokers have the ACLs
                .until(
                        () -> RawClient.JSON.readTree(
                                http(1, bob, "/queues/his/receive", jobs).body()),
                        body -> body.has("records"));
        String accept = "{\"accept\":[" + received.at("/records/0/receipt") + "]}";

        assertThat(received.at("/records/0/value").asText())
                .as(received.toString())
                .isEqualTo("job");
        assertThat(http(1, bob, "/queues/other/receive", jobs).statusCode()).isEqualTo(403);
        assertThat(http(1, bob, "/queues/his/receive", "{\"topics\":[\"secret\"]}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(http(1, ann, "/queues/his/acknowledge", accept).statusCode()).isEqualTo(403);
        assertThat(http(1, "bob:wrong", "/queues/his/acknowledge", accept).statusCode())
                .isEqualTo(401);
        assertThat(rpc(1, bob, "writeQueue", "{groupId:'his',partitions:[]}")
                        .at("/error/code")
                        .asInt())
                .isEqualTo(31);
        assertThat(http(1, bob, "/queues/his/acknowledge", accept).statusCode()).isEqualTo(200);
    }

    @Test
    void clientsGoOnWhenALeaderIsKilled() throws Exception {
        requireNoError(rpc(2, admin, "createTopics", "{topics:[{name:'orders',partitions:1,replicationFactor:3}]}"));
        await().atMost(LIMIT).until(() -> partition("orders").get("isr").size() == IDS.size());
        try (MiniKafkaProducer<String, String> producer =
                new Clients(cluster.addresses()).producer(login("acks", "all", "linger.ms", "0"))) {
            int leader = partition("orders").get("leader").asInt();
            for (int i = 0; i < 100; i++) {
                if (i == 50) {
                    cluster.kill(leader);
                }
                producer.send(new ProducerRecord<>("orders", 0, null, "" + i)).get(60, TimeUnit.SECONDS);
            }
            cluster.start(leader);
        }
        try (MiniKafkaConsumer<String, String> consumer =
                new Clients(cluster.addresses()).consumer(login("group.id", "g"))) {
            consumer.subscribe(List.of("orders"));
            List<String> read = new ArrayList<>();
            await().atMost(LIMIT).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() >= 100;
            });
            assertThat(read).hasSize(100).doesNotHaveDuplicates();
        }
        await().atMost(LIMIT).until(() -> partition("orders").get("isr").size() == IDS.size());
    }

    private static JsonNode partition(String topic) throws Exception {
        for (int id : IDS) {
            try {
                return rpc(id, admin, "metadata", "{topics:['" + topic + "']}").at("/result/topics/0/partitions/0");
            } catch (ConnectException e) {
                // it was killed: another one knows
            }
        }
        throw new AssertionError("no broker runs");
    }

    /** Not even the administrator can, because his password may be stolen: the key never leaves the brokers. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "registerBroker; {clusterId:'c',brokerId:2,folderId:'f',host:'h',port:1}",
                "brokerHeartbeat; {" + SENDER + ",version:1}",
                "alterPartitions; {" + SENDER + ",partitions:[]}",
                "changeMetadata; {clusterId:'c',command:{}}",
                "followMetadata; {clusterId:'c',version:0,maxWaitMs:0,withSecrets:true}",
                "describeLag; {partitions:[]}",
                "fetch; {replica:{id:2,epoch:1},partitions:[{topic:'secret',partition:0,offset:0}]}",
            })
    void noUserCanActAsABroker(String method, String params) throws Exception {
        for (String login : List.of(admin, ann)) {
            String[] user = login.split(":", 2);
            assertThat(codes(List.of(
                            List.of(method, params),
                            List.of("authenticate", "{user:'" + user[0] + "',password:'" + user[1] + "'}"),
                            List.of(method, params),
                            List.of(method, params.replaceFirst("\\{", "{forwardTo:2,")))))
                    .containsExactly(
                            ErrorCode.ILLEGAL_SASL_STATE.number(),
                            0,
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED.number(),
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED.number());
        }
    }

    /** The codes of the errors, or 0, with which one connection of a client answers. */
    private static List<Integer> codes(List<List<String>> calls) throws Exception {
        List<Integer> codes = new ArrayList<>();
        try (SSLSocket socket = (SSLSocket) trusting().getSocketFactory().createSocket("127.0.0.1", cluster.port(1))) {
            socket.setSoTimeout(30_000);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (List<String> call : calls) {
                String request = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + call.get(0) + "\",\"params\":"
                        + RawClient.JSON.readTree(call.get(1)) + "}";
                socket.getOutputStream().write(RawClient.frame(request.getBytes(StandardCharsets.UTF_8)));
                in.readInt();
                JsonNode answer = RawClient.JSON.readTree(in.readNBytes(in.readInt()));
                codes.add(answer.at("/error/code").asInt());
            }
        }
        return codes;
    }

    @Test
    void noUserCanSpeakForAnother() throws Exception {
        String admins = Base64.getEncoder().encodeToString("127.0.0.1 User:admin".getBytes(StandardCharsets.UTF_8));

        assertThat(codes(List.of(List.of("authenticate", "{mechanism:'EXTERNAL',data:'" + admins + "'}"))))
                .containsExactly(ErrorCode.UNSUPPORTED_SASL_MECHANISM.number());
        assertThat(rpc(1, ann, "describeCluster", "{}").at("/error/code").asInt())
                .isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.number());
    }

    private static SSLContext with(ClusterKey key) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {key.keys()}, new TrustManager[] {key.brokers()}, null);
        return context;
    }

    /** Sends bytes in a TLS connection that begins as one of a broker does. Returns the first byte of the answer. */
    private static int answer(SSLContext context, String protocol, byte[] request) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", cluster.port(1))) {
            socket.setSoTimeout(30_000);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write(request);
            return socket.getInputStream().read();
        }
    }

    @ParameterizedTest
    @CsvSource({"mini-kafka-broker", "h2"})
    void onlyTheKeyOpensTheConnectionsOfBrokers(String protocol) throws Exception {
        byte[] request = protocol.equals("h2")
                ? HTTP2
                : RawClient.frame("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"describeCluster\",\"params\":{}}"
                        .getBytes(StandardCharsets.UTF_8));
        Path other = folder.resolve("other-" + protocol + ".p12");
        ClusterKeyFiles.make(other, folder.resolve("other.pem"));
        ClusterKey key = new ClusterKey(folder.resolve("cluster.p12"), Optional.empty());

        SSLContext withoutKey = SSLContext.getInstance("TLS");
        withoutKey.init(null, new TrustManager[] {key.brokers()}, null);
        SSLContext withAnother = SSLContext.getInstance("TLS");
        withAnother.init(
                new KeyManager[] {new ClusterKey(other, Optional.empty()).keys()},
                new TrustManager[] {key.brokers()},
                null);

        assertThat(answer(with(key), protocol, request)).isZero();
        assertThatThrownBy(() -> answer(withoutKey, protocol, request)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> answer(withAnother, protocol, request)).isInstanceOf(IOException.class);
    }

    /** As before the cluster had a key. */
    @Test
    void withoutTlsNobodyReachesTheMetadataLog() throws IOException {
        try (RawHttp client = new RawHttp(new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.port(1)))) {
            client.send(new String(HTTP2, StandardCharsets.US_ASCII));
            assertThat(new String(client.readAll(), StandardCharsets.US_ASCII)).contains("this port speaks HTTP/1.1");
        }
    }

    @Test
    void aForwardedRequestMayDoNoMoreThanItsUser() throws Exception {
        for (int broker : IDS) {
            for (int partition = 0; partition < 3; partition++) {
                String at = ",partition:" + partition;
                requireNoError(
                        rpc(broker, ann, "produce", "{partitions:[{topic:'hers'" + at + ",records:[{value:'v'}]}]}"));
                requireNoError(
                        rpc(broker, ann, "fetch", "{format:'json',partitions:[{topic:'hers'" + at + ",offset:0}]}"));
                for (JsonNode refused : List.of(
                        rpc(broker, ann, "produce", "{partitions:[{topic:'secret'" + at + ",records:[{value:'v'}]}]}"),
                        rpc(broker, ann, "fetch", "{format:'json',partitions:[{topic:'secret'" + at + ",offset:0}]}"),
                        rpc(broker, ann, "deleteRecords", "{partitions:[{topic:'hers'" + at + ",offset:1}]}"))) {
                    assertThat(refused.at("/result/partitions/0/error/code").asInt())
                            .as(refused.toString())
                            .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.number());
                }
            }
            assertThat(http(broker, ann, "/topics/hers/stream?from=earliest&limit=3", "")
                            .body())
                    .contains("\"limit\"");
            assertThat(http(broker, ann, "/topics/secret/stream?from=earliest&limit=3", "")
                            .statusCode())
                    .isEqualTo(403);
        }
    }
}
