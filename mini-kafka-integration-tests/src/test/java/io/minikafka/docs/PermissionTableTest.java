package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.http.HttpServer;
import io.minikafka.broker.kafka.api.KafkaService;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.start.BrokerState;
import io.minikafka.broker.start.Features;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.docs.ExactPermissions.Permission;
import io.minikafka.docs.PermissionRows.Kind;
import io.minikafka.docs.PermissionRows.Row;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of permissions, against a broker: each request is served with exactly the permissions of its row. Without one of them it
 * is refused, and changes nothing. Each JSON-RPC message is also checked against the OpenRPC document.
 */
@Timeout(60)
final class PermissionTableTest {
    /** In an answer of either protocol. */
    private static final Pattern REFUSED =
            Pattern.compile("(\"code\":|errorCode=)(29|30|31|53)\\b", Pattern.CASE_INSENSITIVE);

    private static final ExactPermissions PERMISSIONS = new ExactPermissions();
    private static final AtomicInteger NAMES = new AtomicInteger();

    @TempDir
    private static Path data;

    private static Broker broker;

    private final String name = "name" + NAMES.incrementAndGet(); // of a topic, a group and a transactional id

    @BeforeAll
    static void startBroker() throws IOException {
        broker = Broker.start(
                BrokerConfig.of(Map.of(
                        "broker.id",
                        "1",
                        "port",
                        "0",
                        "data.dir",
                        data.toString(),
                        "authentication",
                        "required",
                        "authorization",
                        "acl")),
                FileSystem.local(),
                BrokerClock.system(),
                Optional.empty(),
                new LoginPolicy(PERMISSIONS, false, false));
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    static List<Row> rows() {
        return PermissionRows.ALL;
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachRequestNeedsExactlyWhatItsRowSays(Row row) throws Exception {
        prepare(row);
        for (Set<Permission> way : row.waysIn()) {
            for (Permission missing : way) {
                Set<Permission> others = new HashSet<>(way);
                others.remove(missing);
                PERMISSIONS.allow(others);
                String before = state();

                assertThat(isRefused(row)).as("refused without %s", missing).isTrue();
                assertThat(state()).as("after a request without %s", missing).isEqualTo(before);
            }
        }
        for (Set<Permission> way : row.waysIn()) {
            PERMISSIONS.allow(way);

            assertThat(isRefused(row)).as("refused with %s", way).isFalse();
        }
    }

    private void prepare(Row row) throws IOException {
        PERMISSIONS.allowEverything();
        try (RawClient client = new RawClient(broker.address())) {
            for (String[] call : new String[][] {
                {"createTopics", "{topics:[{name:'NAME',configs:{'errors.deadletterqueue.group.enable':'true'}}]}"},
                {"produce", "{partitions:[{topic:'NAME',records:[{value:'1'}]}]}"},
                row.isOfQueues()
                        ? new String[] {
                            "alterOffsets",
                            "{groupId:'NAME',share:true,partitions:[{topic:'NAME',partition:0,to:'earliest'}]}"
                        }
                        : new String[] {
                            "offsetCommit", "{groupId:'NAME',partitions:[{topic:'NAME',partition:0,offset:1}]}"
                        },
                {"initProducerId", "{transactionalId:'NAME'}"}
            }) {
                assertThat(client.call(call[0], filled(call[1])).result().toString())
                        .doesNotContain("\"error\"");
            }
            if (row.entry().endsWith("DeadLetters")) {
                client.call("createQueue", filled("{groupId:'NAME',topic:'NAME'}"))
                        .result();
                client.call(
                                "produce",
                                filled("{partitions:[{topic:'dlq.NAME',records:[{value:'1',headers:["
                                        + "{key:'__dlq.errors.group',value:'NAME'},{key:'__dlq.errors.topic',value:'NAME'},"
                                        + "{key:'__dlq.errors.partition',value:'0'}]}]}]}"))
                        .result();
            }
            if (row.isOfSchemas()) {
                client.call("registerSchema", filled("{" + PermissionRows.SUBJECT + "," + PermissionRows.SCHEMA + "}"))
                        .result();
                String mode = row.use().equals(PermissionRows.IMPORTS) ? "IMPORT" : "READWRITE";
                client.call("alterSubjects", filled("{" + PermissionRows.SUBJECT + ",force:true,mode:'" + mode + "'}"))
                        .result();
            }
        }
    }

    private String filled(String request) {
        UUID topicId = broker.state().registry().topicUuid(name).orElse(new UUID(0, 0));
        ByteBuffer receipt = ByteBuffer.allocate(36)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits());
        return request.replace("NAME", name)
                .replace("RECEIPT", Base64.getUrlEncoder().encodeToString(receipt.array()))
                .replace("NEW", "new-" + name)
                .replace("'ID'", "'" + broker.state().registry().topicId(name).orElse("") + "'");
    }

    /** What requests can change. */
    private String state() throws Exception {
        BrokerState state = broker.state();
        List<String> all = new ArrayList<>();
        state.registry()
                .topics(Access.BROKER)
                .forEach((topic, partitions) -> partitions.forEach(partition -> all.add(partition.id() + " "
                        + partition.logStartOffset() + "-" + partition.log().logEndOffset() + " "
                        + partition.maxMessageBytes())));
        all.removeIf(line -> line.startsWith("__") && !line.startsWith("__schemas"));
        state.groups().list(Access.BROKER).get().groups.forEach(group -> all.add(group.groupId + " " + group.state));
        state.groups()
                .fetch(Access.BROKER, new OffsetFetch.Request(name, Optional.empty()))
                .get()
                .partitions
                .forEach(offset -> all.add(offset.partition + " " + offset.offset));
        state.transactions().list(Access.BROKER).get().forEach(transaction -> all.add(transaction.toString()));
        return String.join("\n", all);
    }

    private boolean isRefused(Row row) throws IOException {
        return switch (row.kind()) {
            case JSON -> isJsonRefused(row);
            case KAFKA -> isKafkaRefused(row);
            case HTTP -> isHttpRefused(row);
            case REST_PROXY -> isProxyRefused(row);
        };
    }

    private boolean isJsonRefused(Row row) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            JsonNode envelope = client.call(row.entry(), filled(row.request())).envelope();
            OpenRpcSchemas.assertParams(row.entry(), filled(row.request()));
            if (envelope.has("result")) {
                OpenRpcSchemas.assertResult(row.entry(), envelope.get("result"));
            }
            // The result of rpc.discover lists all error codes.
            String answer = (row.entry().equals("rpc.discover") ? envelope.path("error") : envelope).toString();
            return row.isList()
                    ? !answer.contains(row.shown(name))
                    : REFUSED.matcher(answer).find();
        }
    }

    private boolean isHttpRefused(Row row) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            String[] pathAndBody = filled(row.request()).split(" ", 2);
            String path = pathAndBody[0];
            if (pathAndBody.length == 2) { // each element of it is refused alone
                http.send(http.posted(
                        path,
                        "application/json",
                        RawClient.JSON.readTree(pathAndBody[1]).toString()));
                return REFUSED.matcher(http.read().body()).find();
            }
            http.send(
                    row.entry().startsWith("POST")
                            ? http.posted(path, "application/json", "{}")
                            : http.head("GET", path) + "\r\n");
            return http.readHead().status() == 403;
        }
    }

    private boolean isProxyRefused(Row row) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            String path = filled(row.request());
            RawHttp.Response response = row.entry().startsWith("POST")
                    ? http.post(path, "application/vnd.kafka.json.v2+json", "{\"records\":[{\"value\":1}]}")
                    : http.get(path);
            assertThat(response.status()).as(response.body()).isIn(200, 403);
            return row.isList() ? !response.body().contains(row.shown(name)) : response.status() == 403;
        }
    }

    private boolean isKafkaRefused(Row row) throws IOException {
        ApiKeys api = Arrays.stream(ApiKeys.values())
                .filter(one -> one.name.equals(row.entry()))
                .findFirst()
                .orElseThrow();
        Uuid topicId = Uuid.fromString(broker.state().registry().topicId(name).orElse(Uuid.ZERO_UUID.toString()));
        KafkaSamples samples = new KafkaSamples(
                name,
                topicId,
                row.request().startsWith("resource")
                        ? Integer.parseInt(row.request().split(" ", 2)[1])
                        : 0,
                row.request().equals("transactional"));
        try (Socket socket =
                new Socket(broker.address().getAddress(), broker.address().getPort())) {
            socket.setSoTimeout(10_000);
            ApiVersion offered =
                    ((ApiVersionsResponse) call(socket, samples, ApiKeys.API_VERSIONS, 0)).apiVersion(api.id);
            int version = api == ApiKeys.DELETE_TOPICS ? 5 : offered.maxVersion(); // later ones have names or ids
            if (api == ApiKeys.SHARE_ACKNOWLEDGE) {
                call(socket, samples, ApiKeys.SHARE_FETCH, version); // opens the session
            }
            AbstractResponse answer = call(socket, samples, api, version);
            return row.isList()
                    ? !answer.toString().contains("'" + name + "'")
                    : REFUSED.matcher(answer.toString()).find();
        }
    }

    private static AbstractResponse call(Socket socket, KafkaSamples samples, ApiKeys api, int version)
            throws IOException {
        RequestHeader header = new RequestHeader(api, (short) version, "raw", version);
        socket.getOutputStream().write(samples.frame(header));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }

    @Test
    void everyMethodApiAndRouteHasARow() {
        assertThat(entries(Kind.JSON)).containsExactlyInAnyOrderElementsOf(ApiMethod.wireNames());
        assertThat(entries(Kind.KAFKA)).containsExactlyInAnyOrderElementsOf(KafkaService.apiNames());
        assertThat(entries(Kind.HTTP)).containsExactlyInAnyOrderElementsOf(routes());
    }

    private static Set<String> entries(Kind kind) {
        Set<String> entries = new HashSet<>();
        PermissionRows.ALL.stream().filter(row -> row.kind() == kind).forEach(row -> entries.add(row.entry()));
        return entries;
    }

    private static List<String> routes() {
        HttpConfig config = new HttpConfig(1, 1, Duration.ZERO, 1, Duration.ZERO, List.of());
        JsonRpc rpc = new JsonRpc(new Dispatcher(null, null, null));
        return new HttpServer(
                        config,
                        rpc,
                        new HttpServer.Additions(null, new Features().httpRoutes(rpc), List.of()),
                        new HttpServer.Monitoring(null, null),
                        Optional.empty(),
                        null)
                .routes();
    }
}
