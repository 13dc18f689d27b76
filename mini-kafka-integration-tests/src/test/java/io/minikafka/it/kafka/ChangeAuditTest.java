package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.kafka.api.KafkaService;
import io.minikafka.broker.request.MethodPolicy;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Each change that is audited leaves one line, in each protocol that can ask for it. */
final class ChangeAuditTest extends KafkaTestBase {
    private static final Logger AUDIT = (Logger) LoggerFactory.getLogger("io.minikafka.audit");
    private static final String PASSWORD = "a password for tests";
    private static final String OK = "ok";
    private static final String PARTITION = "topic:'orders',partition:0";
    private static final String ACL = "{type:'topic',name:'orders',principal:'User:ann',operation:'read'}";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** What only reads, by its name. */
    private static final String READS =
            "(?i)(.*describe|count|list|explain|find|fetch|follow|get|check|plan|verify|..code|metadata|apiVersions|rpc.discover).*";

    /** What producers, consumers and brokers do all the time, and logins, which have lines of their own. */
    private static final Set<String> NO_ADMINISTRATION = Set.of(
            "produce",
            "offsetCommit",
            "offsetFetch",
            "offsetForLeaderEpoch",
            "joinGroup",
            "syncGroup",
            "heartbeat",
            "leaveGroup",
            "consumerGroupHeartbeat",
            "shareGroupHeartbeat",
            "streamsGroupHeartbeat",
            "shareFetch",
            "shareAcknowledge",
            "receive",
            "acknowledge",
            "initProducerId",
            "addPartitionsToTxn",
            "addOffsetsToTxn",
            "txnOffsetCommit",
            "endTxn",
            "authenticate",
            "saslHandshake",
            "saslAuthenticate");

    private static final Set<ApiMethod> BETWEEN_BROKERS = Set.of(
            ApiMethod.REGISTER_BROKER,
            ApiMethod.BROKER_HEARTBEAT,
            ApiMethod.ALTER_PARTITIONS,
            ApiMethod.CHANGE_METADATA,
            ApiMethod.LOAD_QUEUE,
            ApiMethod.MIRROR_OFFSETS,
            ApiMethod.BUCKET_STEP,
            ApiMethod.READ_INTACT,
            ApiMethod.WRITE_QUEUE,
            ApiMethod.RESERVE_WORKER,
            ApiMethod.WRITE_DEAD_LETTER,
            ApiMethod.WRITE_TXN_MARKERS);

    private static final List<ApiMethod> AUDITED = Arrays.stream(ApiMethod.values())
            .filter(method -> MethodPolicy.of(method).isAudited())
            .toList();

    /** Audited methods for which Kafka's protocol has no API. */
    private static final Set<ApiMethod> ONLY_IN_JSON_RPC = Set.of(
            ApiMethod.CREATE_QUEUE,
            ApiMethod.SETTLE_DEAD_LETTERS,
            ApiMethod.DISMISS_LOSSES,
            ApiMethod.CREATE_USER,
            ApiMethod.CHANGE_PASSWORD,
            ApiMethod.DELETE_USER,
            ApiMethod.CREATE_TOKEN,
            ApiMethod.DELETE_TOKEN,
            ApiMethod.REGISTER_SCHEMA,
            ApiMethod.DELETE_SCHEMAS,
            ApiMethod.ALTER_SUBJECTS,
            ApiMethod.CHANGE_SCHEMAS,
            ApiMethod.SAVE_BUCKET,
            ApiMethod.RESTORE_TOPIC,
            ApiMethod.CREATE_MIRROR,
            ApiMethod.ALTER_MIRROR);

    /** @param named what the line has to show of the request */
    private record Line(String event, String named, String result) {}

    private record JsonCase(Line line, String params) {}

    private record KafkaCase(String api, Line line, Action action) {}

    @FunctionalInterface
    private interface Action {
        void run(Admin admin) throws Exception;
    }

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };
    private final Level levelBefore = AUDIT.getLevel();
    private RawClient rpc;
    private String tokenId;
    private long producerId;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("authentication", "required", "authorization", "acl", "admin.password", PASSWORD);
    }

    @BeforeEach
    void createWhatIsChanged() throws IOException {
        rpc = new RawClient(broker().address());
        call("authenticate", "{user:'admin',password:'" + PASSWORD + "'}");
        call("createTopics", "{topics:[{name:'orders',partitions:1},{name:'old'}]}");
        call("offsetCommit", "{groupId:'idle',partitions:[{" + PARTITION + ",offset:0}]}");
        call("alterOffsets", "{groupId:'mailers',share:true,partitions:[{" + PARTITION + ",to:'earliest'}]}");
        call("createUser", "{name:'ann'}");
        tokenId = call("createToken", "{user:'ann'}").get("id").asText();
        JsonNode producer = call("initProducerId", "{transactionalId:'payments'}");
        producerId = producer.get("producerId").asLong();
        call(
                "produce",
                "{transactionalId:'payments',producerId:" + producerId + ",producerEpoch:"
                        + producer.get("producerEpoch") + ",partitions:[{" + PARTITION
                        + ",baseSequence:0,records:[{value:'1'}]}]}");
        appender.start();
        AUDIT.addAppender(appender);
        AUDIT.setAdditive(false);
        AUDIT.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() throws IOException {
        AUDIT.detachAppender(appender);
        AUDIT.setAdditive(true);
        AUDIT.setLevel(levelBefore);
        rpc.close();
    }

    private JsonNode call(String method, String params) throws IOException {
        return rpc.call(method, params).result();
    }

    /** They run in this order. A single broker refuses to change a cluster, and that leaves a line, too. */
    private List<JsonCase> jsonCases() {
        String secret = "sourceConfig:{'sasl.jaas.config':'" + PASSWORD + "'}}";
        return List.of(
                json("createTopics", "fresh", OK, "{topics:[{name:'fresh'}]}"),
                json("deleteTopics", "old", OK, "{topics:['old']}"),
                json("createPartitions", "orders", OK, "{topics:[{name:'orders',partitions:2}]}"),
                json("deleteRecords", "orders", OK, "{partitions:[{" + PARTITION + ",offset:0}]}"),
                json(
                        "alterConfigs",
                        "log.roll.ms",
                        OK,
                        "{topics:[{name:'orders',set:{'max.message.bytes':'2000'}}],brokers:[{set:{'log.roll.ms':'604800000'}}]}"),
                json("alterOffsets", "idle", OK, "{groupId:'idle',partitions:[{" + PARTITION + ",to:'latest'}]}"),
                json("deleteOffsets", "idle", OK, "{groupId:'idle',partitions:[{" + PARTITION + "}]}"),
                json("deleteShareGroupOffsets", "mailers", OK, "{groupId:'mailers',topics:['orders']}"),
                json("deleteGroups", "idle", OK, "{groups:['idle']}"),
                json("abortTransaction", "payments", OK, "{transactionalId:'payments'}"),
                json("electLeaders", "orders", "ELECTION_NOT_NEEDED", "{partitions:[{" + PARTITION + "}]}"),
                json("reassignPartitions", "orders", OK, "{partitions:[{" + PARTITION + ",replicas:[1]}]}"),
                json("removeBroker", "99", "BROKER_ID_NOT_REGISTERED", "{brokerId:99}"),
                json("createUser", "bob", OK, "{name:'bob',password:'" + PASSWORD + "'}"),
                json("changePassword", "bob", OK, "{user:'bob',password:'" + PASSWORD + "'}"),
                json("alterScramCredentials", "bob", OK, "{users:[{name:'bob',remove:['SCRAM-SHA-512']}]}"),
                json("deleteUser", "bob", OK, "{name:'bob'}"),
                json("createToken", "ann", OK, "{user:'ann'}"),
                json("deleteToken", tokenId, OK, "{id:'" + tokenId + "'}"),
                json("createAcls", "User:ann", OK, "{acls:[" + ACL + "]}"),
                json("deleteAcls", "User:ann", OK, "{filters:[" + ACL + "]}"),
                json("alterQuotas", "ann", OK, "{changes:[{user:'ann',set:{producer_byte_rate:5000}}]}"),
                json("registerSchema", "orders-value", OK, "{subject:'orders-value',schema:'\"int\"'}"),
                json("alterSubjects", "FULL", OK, "{subject:'orders-value',compatibility:'FULL'}"),
                json(
                        "changeSchemas",
                        "\"NONE\"}}]",
                        OK,
                        "{steps:[{alter:{subject:'orders-value',compatibility:'NONE'}},{delete:{subject:'gone'}}]}"),
                json("deleteSchemas", "orders-value", OK, "{subject:'orders-value'}"),
                json(
                        "createMirror",
                        "move",
                        "INVALID_CONFIG",
                        "{name:'move',source:'ann:" + PASSWORD + "@',schemasFrom:'http://ann:" + PASSWORD + "@',"
                                + secret),
                json("createQueue", "a,b", "INVALID_PARAMS", "{groupId:'a,b',topic:'jobs'}"),
                json("settleDeadLetters", "gone", "GROUP_ID_NOT_FOUND", "{groupId:'gone',action:'discard'}"),
                json("dismissLosses", "gone", "UNKNOWN_TOPIC_OR_PARTITION", "{topics:['gone']}"),
                json("restoreTopic", "gone", "POLICY_VIOLATION", "{topic:'gone',atMs:1}"),
                json("saveBucket", "timeoutMs", "POLICY_VIOLATION", "{timeoutMs:5}"),
                json("alterMirror", "RESUME", "RESOURCE_NOT_FOUND", "{name:'move',action:'resume'," + secret));
    }

    private static JsonCase json(String method, String named, String result, String params) {
        return new JsonCase(new Line(method, named, result), params);
    }

    private List<KafkaCase> kafkaCases() {
        AclBinding acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));
        var config = Map.<ConfigResource, Collection<AlterConfigOp>>of(
                new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                List.of(new AlterConfigOp(new ConfigEntry("max.message.bytes", "2000"), AlterConfigOp.OpType.SET)));
        var groupConfig = Map.<ConfigResource, Collection<AlterConfigOp>>of(
                new ConfigResource(ConfigResource.Type.GROUP, "mailers"),
                List.of(new AlterConfigOp(new ConfigEntry("share.ordering", "key"), AlterConfigOp.OpType.SET)));
        var user = new UserScramCredentialUpsertion(
                "bob", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), PASSWORD);
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "ann")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 5000.0)));
        var move = Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(1))));
        var abort = new AbortTransactionSpec(ORDERS, producerId, (short) 0, 0);
        return List.of(
                kafka(
                        "CreateTopics",
                        new Line("createTopics", "fresh", OK),
                        admin -> admin.createTopics(List.of(new NewTopic("fresh", 1, (short) 1)))
                                .all()),
                kafka(
                        "DeleteTopics",
                        new Line("deleteTopics", "old", OK),
                        admin -> admin.deleteTopics(List.of("old")).all()),
                kafka(
                        "CreatePartitions",
                        new Line("createPartitions", "orders", OK),
                        admin -> admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                                .all()),
                kafka(
                        "DeleteRecords",
                        new Line("deleteRecords", "orders", OK),
                        admin -> admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(0)))
                                .all()),
                kafka(
                        "IncrementalAlterConfigs",
                        new Line("alterConfigs", "2000", OK),
                        admin -> admin.incrementalAlterConfigs(config).all()),
                kafka(
                        "IncrementalAlterConfigs",
                        new Line("alterConfigs", "mailers", OK),
                        admin -> admin.incrementalAlterConfigs(groupConfig).all()),
                kafka(
                        "AlterShareGroupOffsets",
                        new Line("alterOffsets", "mailers", OK),
                        admin -> admin.alterShareGroupOffsets("mailers", Map.of(ORDERS, 0L))
                                .all()),
                kafka(
                        "DeleteShareGroupOffsets",
                        new Line("deleteShareGroupOffsets", "mailers", OK),
                        admin -> admin.deleteShareGroupOffsets("mailers", Set.of("orders"))
                                .all()),
                new KafkaCase("AlterConfigs", new Line("alterConfigs", "3000", OK), admin -> replaceConfigs()),
                kafka(
                        "OffsetDelete",
                        new Line("deleteOffsets", "idle", OK),
                        admin -> admin.deleteConsumerGroupOffsets("idle", Set.of(ORDERS))
                                .all()),
                kafka(
                        "DeleteGroups",
                        new Line("deleteGroups", "idle", OK),
                        admin -> admin.deleteConsumerGroups(List.of("idle")).all()),
                kafka(
                        "DeleteGroups",
                        new Line("deleteGroups", "idle", "GROUP_ID_NOT_FOUND"),
                        admin -> admin.deleteConsumerGroups(List.of("idle")).all()),
                kafka(
                        "OffsetDelete",
                        new Line("deleteOffsets", "orders", "GROUP_ID_NOT_FOUND"),
                        admin -> admin.deleteConsumerGroupOffsets("idle", Set.of(ORDERS))
                                .all()),
                kafka(
                        "WriteTxnMarkers",
                        new Line("abortTransaction", "orders", OK),
                        admin -> admin.abortTransaction(abort).all()),
                kafka(
                        "ElectLeaders",
                        new Line("electLeaders", "orders", "ELECTION_NOT_NEEDED"),
                        admin -> admin.electLeaders(ElectionType.PREFERRED, Set.of(ORDERS))
                                .all()),
                kafka(
                        "AlterPartitionReassignments",
                        new Line("reassignPartitions", "orders", OK),
                        admin -> admin.alterPartitionReassignments(move).all()),
                kafka(
                        "UnregisterBroker",
                        new Line("removeBroker", "99", "BROKER_ID_NOT_REGISTERED"),
                        admin -> admin.unregisterBroker(99).all()),
                kafka(
                        "AlterUserScramCredentials",
                        new Line("alterScramCredentials", "bob", OK),
                        admin -> admin.alterUserScramCredentials(List.of(user)).all()),
                kafka(
                        "CreateAcls",
                        new Line("createAcls", "User:ann", OK),
                        admin -> admin.createAcls(List.of(acl)).all()),
                kafka(
                        "DeleteAcls",
                        new Line("deleteAcls", "User:ann", OK),
                        admin -> admin.deleteAcls(List.of(acl.toFilter())).all()),
                kafka(
                        "AlterClientQuotas",
                        new Line("alterQuotas", "ann", OK),
                        admin -> admin.alterClientQuotas(List.of(quota)).all()));
    }

    private static KafkaCase kafka(String api, Line line, Function<Admin, KafkaFuture<?>> request) {
        return new KafkaCase(api, line, admin -> request.apply(admin).get());
    }

    /** Kafka's admin client no longer sends AlterConfigs. */
    private void replaceConfigs() throws IOException {
        byte[] login = ("\0admin\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        var config = new AlterConfigsRequest.Config(
                List.of(new AlterConfigsRequest.ConfigEntry("max.message.bytes", "3000")));
        try (RawKafka raw = new RawKafka(broker().address())) {
            raw.call(new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1));
            raw.call(new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(login), (short) 2));
            raw.call(new AlterConfigsRequest.Builder(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), config), false)
                    .build());
        }
    }

    @Test
    void overJsonRpc() throws IOException {
        assertThat(jsonCases())
                .extracting(one -> one.line().event())
                .as("a case for each audited method")
                .containsExactlyInAnyOrderElementsOf(
                        AUDITED.stream().map(ApiMethod::wireName).toList());
        assertThat(Arrays.stream(ApiMethod.values())
                        .filter(method -> !BETWEEN_BROKERS.contains(method) && isAdministration(method.wireName())))
                .as("each method that changes something is audited")
                .containsExactlyInAnyOrderElementsOf(AUDITED);

        for (JsonCase one : jsonCases()) {
            rpc.call(one.line().event(), one.params());
            assertLogged(one.line());
        }
    }

    @Test
    void overHttp() throws IOException {
        String login = Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        try (RawHttp http = new RawHttp(broker().address())) {
            for (JsonCase one : jsonCases()) {
                String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\""
                        + one.line().event() + "\",\"params\":" + RawClient.JSON.readTree(one.params()) + "}";
                http.send(http.head(
                                "POST",
                                "/rpc",
                                "Authorization: Basic " + login,
                                "Content-Type: application/json",
                                "Content-Length: " + body.length())
                        + "\r\n" + body);
                http.read();
                assertLogged(one.line());
            }
        }
    }

    @Test
    void overTheRegistrysRoutesOnlyANewVersionIsAChange() throws IOException {
        String login = Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        try (RawHttp http = new RawHttp(broker().address())) {
            String request = http.posted(
                            "/subjects/orders-value/versions", "application/json", "{\"schema\":\"\\\"int\\\"\"}")
                    .replaceFirst("\r\n", "\r\nAuthorization: Basic " + login + "\r\n");

            for (int i = 0; i < 2; i++) {
                http.send(request);
                assertThat(http.read().status()).isEqualTo(200);
            }

            assertLogged(new Line("registerSchema", "orders-value", OK));
        }
    }

    @Test
    void overKafkasProtocol() throws IOException {
        assertThat(kafkaCases())
                .extracting(KafkaCase::api)
                .as("a case for each API that changes something")
                .hasSameElementsAs(KafkaService.apiNames().stream()
                        .filter(ChangeAuditTest::isAdministration)
                        .toList());
        assertThat(kafkaCases())
                .extracting(one -> one.line().event())
                .as("a case for each audited method")
                .containsAll(AUDITED.stream()
                        .filter(method -> !ONLY_IN_JSON_RPC.contains(method))
                        .map(ApiMethod::wireName)
                        .toList());
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\""
                        + PASSWORD + "\";");

        try (Admin admin = Admin.create(settings)) {
            for (KafkaCase one : kafkaCases()) {
                Throwable failure = catchThrowable(() -> one.action().run(admin));
                if (one.line().result().equals(OK)) {
                    assertThat(failure).as(one.api()).isNull();
                }
                assertLogged(one.line());
            }
        }
    }

    private static boolean isAdministration(String name) {
        return !name.matches(READS) && NO_ADMINISTRATION.stream().noneMatch(name::equalsIgnoreCase);
    }

    /** The broker writes the line before it responds. */
    private void assertLogged(Line expected) throws IOException {
        List<JsonNode> changes = new ArrayList<>();
        for (String line = lines.poll(); line != null; line = lines.poll()) {
            assertThat(line).doesNotContain(PASSWORD);
            changes.add(RawClient.JSON.readTree(line));
        }
        assertThat(changes)
                .filteredOn(line -> line.has("request"))
                .as(expected.event())
                .singleElement()
                .satisfies(line -> {
                    assertThat(line.get("event").asText()).isEqualTo(expected.event());
                    assertThat(line.get("principal").asText()).isEqualTo("User:admin");
                    assertThat(line.get("host").asText()).isEqualTo("127.0.0.1");
                    assertThat(line.get("request").toString()).contains(expected.named());
                    assertThat(line.get("result").asText()).as(line.toString()).isEqualTo(expected.result());
                });
    }
}
