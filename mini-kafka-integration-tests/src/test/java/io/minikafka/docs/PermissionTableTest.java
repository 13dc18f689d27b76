package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerState;
import io.minikafka.broker.Features;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.http.HttpServer;
import io.minikafka.broker.kafka.api.KafkaService;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.LoginPolicy;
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
import java.nio.file.Files;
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
import java.util.stream.Stream;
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
 * is refused, and changes nothing.
 */
@Timeout(60)
final class PermissionTableTest {
    private static final String FILE = "docs/reference/permissions.md";

    private static final String HEAD = """
            # Permissions

            <!-- Generated from PermissionRows and PermissionTableTest. Do not edit. To regenerate:
            mvn -B -pl mini-kafka-integration-tests -am test -Dtest=PermissionTableTest -Dsurefire.failIfNoSpecifiedTests=false -Dminikafka.writeDocs=true
            -->

            This page lists the permissions needed for [queues](#queues), [schemas](#schemas), [JSON-RPC methods](#json-rpc),
            [Kafka's APIs](#kafkas-protocol), [HTTP routes](#http) and the [REST Proxy API](#the-rest-proxy-api). The operations and resources
            are those of Apache Kafka's ACLs. READ, WRITE, DELETE and ALTER imply DESCRIBE.
            [Securing a broker](../operate/security.md#grant-permissions) shows how to grant them.

            The broker authorizes each element of a request separately, so one topic can be denied while the others succeed. The error for a
            denied topic is the same whether or not the topic exists.

            In the tables of requests, "A, B or C" means that the client needs both A and B, or else C. "Of each" marks a listing, whose
            response omits the elements for which the client lacks the permission.

            ## Queues

            A worker needs READ on the share group and on the topic. It needs no permission on the dead-letter topic, because the broker
            writes the dead letters.

            As in Kafka, READ also allows a user to skip the backlog with `queues reset --to latest` or a purge. If the topic has the config
            `retention.consumed.by`, which `queues create` sets, the skipped records are then deleted permanently.

            ### Queue commands

            For a queue named `mailers`, the commands that handle dead letters need these permissions:

            | Resource | `queues redrive mailers` | `queues discard` | `queues dead-letters` |
            |---|---|---|---|
            | The group `mailers` | DESCRIBE, DESCRIBE_CONFIGS | DESCRIBE, DESCRIBE_CONFIGS | DESCRIBE, DESCRIBE_CONFIGS |
            | The dead-letter topic | READ | READ | READ |
            | The queue's topics | WRITE, and DESCRIBE_CONFIGS unless you pass `--force` | none | none |
            | The group `mailers.redrive` | READ | READ | DESCRIBE |
            | The transactional id `mailers.redrive` | WRITE | WRITE | none |

            With `--where`, all three commands also need permission to read the schemas of the records.

            When a redrive checks whether other groups read a topic, it finds only the groups that the user can describe or that
            `retention.consumed.by` lists. The other commands see only the topics that the user can describe. `queues delete` therefore does
            not remove the group from the `retention.consumed.by` of any other topic.

            ### Dead-letter topics

            A user who sets a group's dead-letter topic needs WRITE on that topic. If the user can also read the dead-letter topic, they need
            READ on every source topic: each topic that the group has begun to read, or whose `retention.consumed.by` lists the group.

            Workers can subscribe to more topics later. The broker therefore stores which user last set the dead-letter topic or changed what
            is copied to it, and repeats the check for that user before it copies a record. If the check fails, the record waits, and `doctor`
            reports the reason as long as the group has workers. Any of these actions ends the wait:

            - Grant that user READ on the source topic.
            - Choose a dead-letter topic that the user cannot read.
            - Set the same dead-letter topic again as an administrator.

            A [mirror](mirrors.md#group-configs) copies the stored user like a config, and the destination checks that user against its own ACLs.
            DescribeConfigs returns the user's host and principal only if the request names `errors.deadletterqueue.user`.

            The check covers only that one user. Setting a dead-letter topic shares the group's dead letters with all readers of that topic.

            ## Schemas

            A subject inherits the permissions of its topic. A user who can read a topic can therefore decode its records, and a user who can
            write to it can register new versions. Each HTTP route of the schema registry needs the same permissions as its JSON-RPC method.

            | Task | Permissions, as arguments of `acls add USER` |
            |---|---|
            | Read a schema, or register one that the subject already has | `describe TOPIC`, also for the subjects that the schema references |
            | Add a version | `write TOPIC` |
            | Delete a version | `delete TOPIC` |
            | Set the compatibility level or mode of a subject | `alter-configs TOPIC` |
            | Set the global compatibility level or mode | `alter-configs --cluster` |
            | Import schemas | `write TOPIC`, `alter-configs TOPIC` and `alter --cluster` |

            `read '*'` includes the topic `__schemas`, which contains all schemas.

            ### The topic of a subject

            The subjects `X-key`, `X-value` and `X-RECORD` belong to the topic X. RECORD is the full name of the schema's Avro type or of one
            of its Protobuf messages, or its JSON Schema `title`. All other subjects are [shared](#shared-subjects).

            | Subject | Topic |
            |---|---|
            | `pay-key`, `pay-value` | `pay` |
            | `pay-eu-com.acme.Salary`, from `TopicRecordNameStrategy` | `pay-eu`, if the record is named `com.acme.Salary` |
            | `pay-eu-bonus`, for a JSON Schema with the title `eu-bonus` | `pay`. Until the subject has a version, the user also needs the permissions on `pay-eu`. |
            | `com.acme.Salary`, from `RecordNameStrategy` | none (shared) |
            | A Protobuf import such as `my-common.proto` | none (shared) |
            | `common-address`, if its record is not named `address` | none (shared) |

            The broker derives the topic from all versions of a subject, including soft-deleted ones. A version whose record was renamed thus
            belongs to the same topic as the other versions. After decoding records with a schema, a broker caches the topics of that schema's
            subjects for up to a minute.

            A topic ACL can also match the full name of a subject, whether literally, by prefix or with `'*'`. For changes to the subject,
            such an ACL overrides the ACLs of the subject's topic. It also allows reads, unless an ACL denies `describe` on the topic.
            These two rules do not apply to `X-key` and `X-value`.

            ### Shared subjects

            Every user can read a shared subject, because the schemas of any topic can reference it. Serializers register shared subjects
            automatically, so any user who can write to at least one topic can create one. Such a user can also add a version that cannot break
            the subject's other users. Regardless of the compatibility level, that version must meet three conditions:

            - It is backward and forward compatible with all versions, as with `FULL_TRANSITIVE`.
            - It keeps the names and types of all fields and enum values of the latest Avro or Protobuf version.
            - Any references that it adds are to shared subjects.

            Write access to some topic is not enough to create or extend a shared subject with a name such as `common-address`. The topic
            `common` may later need that subject for a record named `address`.

            Every other change needs the permissions listed under [Schemas](#schemas), with the subject's name as TOPIC, for example
            `./mini-kafka acls add ann write acme/common.proto`. To prevent producers from adding versions, set the subject's mode to
            `READONLY`, or deny `write` on its name.
            """;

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
            String answer =
                    client.call(row.entry(), filled(row.request())).envelope().toString();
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

    @Test
    void thePaperSaysWhatTheRowsSay() throws IOException {
        String expected = HEAD
                + chapter("JSON-RPC", "method", Kind.JSON)
                + chapter("Kafka's protocol", "API", Kind.KAFKA)
                + chapter("HTTP", "route", Kind.HTTP)
                + chapter("The REST Proxy API", "route", Kind.REST_PROXY);

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.writeString(Papers.file(FILE), expected);
        }
        assertThat(Papers.read(FILE)).isEqualTo(expected);
    }

    private static String chapter(String title, String entry, Kind kind) {
        Stream<String> lines = PermissionRows.ALL.stream()
                .filter(row -> row.kind() == kind)
                .map(row -> "| `" + row.entry() + "`" + (row.use().isEmpty() ? "" : ", " + row.use()) + " | "
                        + (row.needs().isEmpty() ? "nothing" : row.needs()) + " |\n");
        return "\n## " + title + "\n\n| " + entry + " | needs |\n|---|---|\n" + String.join("", lines.toList());
    }
}
