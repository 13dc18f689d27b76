package io.minikafka.it.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import io.minikafka.it.compatibility.IdentityProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** ACLs and {@code super.users} name the groups of a token. {@link KeycloakTest} has a real provider and Kafka's client. */
@Timeout(120)
final class UserGroupsTest {
    private static final String FETCH = "{maxWaitMs:0,format:'json',partitions:[{topic:'pay',partition:0,offset:0}]}";
    private static final String REFUSED = "TOPIC_AUTHORIZATION_FAILED";

    @TempDir
    private Path folder;

    private IdentityProvider provider;
    private final List<String> settings = new ArrayList<>(List.of(
            "authentication=required",
            "authorization=acl",
            "offsets.topic.num.partitions=1",
            "super.users=Group:root",
            "sasl.oauthbearer.groups.claim.name=groups"));

    @BeforeEach
    void createTheProvider() throws IOException {
        provider = new IdentityProvider(folder);
        settings.addAll(provider.brokerSettings());
    }

    private Broker start() throws IOException {
        return TestBroker.start(folder.resolve("data"), settings.toArray(String[]::new));
    }

    private RawClient.Answer logIn(RawClient client, String user, String... groups) throws IOException {
        String message = "n,,\1auth=Bearer " + provider.tokenOf(user, List.of(groups)) + "\1\1";
        return client.call(
                "authenticate",
                "{mechanism:'OAUTHBEARER',data:'" + Base64.getEncoder().encodeToString(message.getBytes(UTF_8)) + "'}");
    }

    private RawClient connect(Broker broker, String user, String... groups) throws IOException {
        RawClient client = new RawClient(broker.address());
        logIn(client, user, groups).result();
        return client;
    }

    private static void add(
            RawClient root, String permission, String principal, String operation, String type, String name)
            throws IOException {
        root.call(
                        "createAcls",
                        "{acls:[{permission:'%s',principal:'%s',operation:'%s',type:'%s',name:'%s'}]}"
                                .formatted(permission, principal, operation, type, name))
                .result();
    }

    private static void letPaymentsButNoTempsUsePay(RawClient root) throws IOException {
        add(root, "ALLOW", "Group:payments", "ALL", "TOPIC", "pay");
        add(root, "DENY", "Group:temps", "READ", "TOPIC", "pay");
    }

    private static String answer(RawClient client, String method, String params) throws IOException {
        return client.call(method, params).envelope().toString();
    }

    private Ran run(Broker broker, String group, String... command) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), provider.tokenOf("eve", List.of(group)));
        Path login = Files.writeString(
                folder.resolve("login"),
                "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=" + token.toUri());
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--command-config", login.toString(), "--bootstrap-server", TestBroker.addressOf(broker)));
        return CliTestBase.run(all.toArray(String[]::new));
    }

    @Test
    void theGroupsOfTheLatestLoginDecideAndAreNamed() throws IOException {
        Logger audit = (Logger) LoggerFactory.getLogger("io.minikafka.audit");
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        appender.start();
        audit.addAppender(appender);
        try (Broker broker = start();
                RawClient root = connect(broker, "eve", "root");
                RawClient ann = connect(broker, "ann", "payments");
                RawClient namesake = connect(broker, "Group:payments")) {
            add(root, "ALLOW", "User:ann", "DESCRIBE", "TOPIC", "pay");
            letPaymentsButNoTempsUsePay(root);

            assertThat(answer(ann, "createTopics", "{topics:[{name:'pay',partitions:1}]}"))
                    .doesNotContain("error");
            assertThat(answer(ann, "fetch", FETCH)).doesNotContain("error");
            assertThat(answer(namesake, "fetch", FETCH)).contains(REFUSED);
            logIn(ann, "ann").result();
            assertThat(answer(ann, "fetch", FETCH)).contains(REFUSED);
            logIn(ann, "ann", "payments", "temps").result();
            assertThat(answer(ann, "fetch", FETCH)).contains(REFUSED);

            assertThat(run(broker, "root", "acls", "explain", "ann", "read", "pay")
                            .out())
                    .startsWith("no: an ACL of Group:temps forbids it; at the last login");
            assertThat(run(broker, "root", "acls", "explain", "ann", "read", "pay", "--member-of", "")
                            .out())
                    .startsWith("no: no ACL allows it\n");
            logIn(namesake, "Group:payments", "temps").result();
            assertThat(answer(namesake, "fetch", FETCH.replace("pay", "other"))).contains(REFUSED);
            add(root, "DENY", "Group:temps", "READ", "TOPIC", "secret");
            assertThat(answer(namesake, "fetch", FETCH.replace("pay", "secret")))
                    .contains(REFUSED);
            assertThat(answer(root, "describeRefusals", "{}"))
                    .as("what an ACL could allow")
                    .contains("other")
                    .doesNotContain("secret");
            assertThat(lines)
                    .anyMatch(line -> line.contains("\"groups\":[\"Group:payments\",\"Group:temps\"]"))
                    .anyMatch(
                            line -> line.contains(
                                    "\"CREATE\",\"type\":\"TOPIC\",\"name\":\"pay\",\"group\":\"Group:payments\",\"result\":\"ok\""))
                    .anyMatch(line -> line.contains("\"group\":\"Group:root\",\"result\":\"ok\""))
                    .anyMatch(
                            line -> line.contains("\"name\":\"pay\",\"group\":\"Group:temps\",\"result\":\"refused\""));
        } finally {
            audit.detachAppender(appender);
        }
        try (Broker broker = start();
                RawClient ann = connect(broker, "ann", "payments")) {
            assertThat(answer(ann, "fetch", FETCH)).as("after a restart").doesNotContain("error");
        }
    }

    @Test
    void theAclsOfAGroupApplyToItsSubgroups() throws IOException {
        try (Broker broker = start();
                RawClient root = connect(broker, "adam", "root");
                RawClient cal = connect(broker, "cal", "/contractors/agency")) {
            root.call("createTopics", "{topics:[{name:'pay',partitions:1}]}").result();
            add(root, "ALLOW", "User:*", "READ", "TOPIC", "pay");
            assertThat(run(broker, "root", "acls", "add", "Group:contractors", "all", "pay", "--deny")
                            .err())
                    .contains("an ACL names Group:contractors, but tokens have Group:/contractors");

            add(root, "DENY", "Group:/contractors", "ALL", "TOPIC", "pay");

            assertThat(answer(cal, "fetch", FETCH)).contains(REFUSED);
            assertThat(run(broker, "/contractors/agency", "topics", "describe", "pay")
                            .err())
                    .contains("a deny ACL of Group:/contractors forbids User:eve to describe topic pay")
                    .doesNotContain("acls add");
            assertThat(run(broker, "root", "acls", "explain", "Group:/contractors/agency", "read", "pay")
                            .out())
                    .startsWith("no: an ACL of Group:/contractors forbids it");
        }
    }

    @Test
    void aCallerCannotLockOutTheGroupThroughWhichItManagesTheCluster() throws IOException {
        try (Broker broker = start();
                RawClient root = connect(broker, "adam", "root")) {
            add(root, "ALLOW", "Group:ops", "ALL", "CLUSTER", "kafka-cluster");
            add(root, "ALLOW", "Group:ops", "ALL", "TOPIC", "*");
            Path file = Files.writeString(
                    folder.resolve("setup.yaml"),
                    "topics: {pay: {}}\nacls: [{user: 'Group:ops', topic: pay, deny: describe}]");

            assertThat(run(broker, "ops", "acls", "remove", "--yes", "Group:ops", "all", "--cluster")
                            .err())
                    .contains("would lose alter on the cluster", "nothing was changed");
            assertThat(run(broker, "ops", "apply", file.toString(), "--yes").err())
                    .contains("who runs this command, would lose describe on topic pay");
            add(root, "ALLOW", "User:adam", "READ", "TOPIC", "pay");
            Files.writeString(file, "acls: [{user: adam, topic: pay, deny: read}]");
            assertThat(run(broker, "ops", "apply", file.toString(), "--dry-run").out())
                    .as("only this login of adam is exempt")
                    .contains("adam loses read on topic pay");
        }
    }

    @Test
    void deadLettersStayWithTheGroupThatMayReadTheirTopic() throws IOException {
        String naming =
                "{groups:[{name:'mailers',set:{'errors.deadletterqueue.topic.name':'dead','share.auto.offset.reset':'earliest'}}]}";
        try (Broker broker = start();
                RawClient root = connect(broker, "eve", "root");
                RawClient ann = connect(broker, "ann", "payments", "post")) {
            root.call(
                            "createTopics",
                            "{topics:[{name:'dead',configs:{'errors.deadletterqueue.group.enable':'true'}},"
                                    + "{name:'pay',configs:{'retention.consumed.by':'mailers'}}]}")
                    .result();
            add(root, "ALLOW", "User:ann", "ALTER_CONFIGS", "GROUP", "mailers");
            add(root, "ALLOW", "Group:payments", "ALL", "TOPIC", "*");
            assertThat(answer(ann, "alterConfigs", naming)).doesNotContain("error");
            assertThat(folder.resolve("data/topics.json")).content().contains("127.0.0.1,ann,payments,post");

            add(root, "ALLOW", "Group:post", "READ", "TOPIC", "dead");

            assertThat(answer(ann, "alterConfigs", naming)).contains(REFUSED, "after leaving that group");
            root.call("produce", "{partitions:[{topic:'pay',partition:0,records:[{value:'salary'}]}]}")
                    .result();
            JsonNode received = await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> root.call("receive", "{group:'mailers',topics:['pay'],maxWaitMs:1000}")
                                    .envelope()
                                    .at("/result/records"),
                            records -> !records.isEmpty());
            root.call("acknowledge", "{group:'mailers',reject:[" + received.at("/0/receipt") + "]}")
                    .result();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> answer(root, "describeQueues", "{groups:['mailers']}")
                            .contains("dead who may not read topic pay"));
            String fetchDead = FETCH.replace("pay", "dead");
            assertThat(answer(ann, "fetch", fetchDead)).doesNotContain("salary");

            add(root, "ALLOW", "Group:post", "READ", "TOPIC", "pay");

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> answer(ann, "fetch", fetchDead).contains("salary"));
        }
    }

    @Test
    void aChangeNamesTheConnectedUsersWhoLoseAccessAndTheirConsumerGroups() throws IOException {
        try (Broker broker = start();
                RawClient root = connect(broker, "adam", "root");
                RawClient ann = connect(broker, "ann", "payments");
                RawClient again = connect(broker, "ann", "payments");
                RawClient bob = connect(broker, "bob", "payments");
                RawClient stored = new RawClient(broker.address())) {
            letPaymentsButNoTempsUsePay(root);
            add(root, "ALLOW", "User:bob", "ALL", "TOPIC", "pay");
            add(root, "ALLOW", "Group:payments", "READ", "GROUP", "*");
            add(root, "ALLOW", "Group:ops", "ALL", "CLUSTER", "kafka-cluster");
            add(root, "ALLOW", "Group:ops", "DESCRIBE", "GROUP", "billing");
            root.call("createUser", "{name:'app',password:'correct horse battery'}")
                    .result();
            stored.call("authenticate", "{user:'app',password:'correct horse battery'}")
                    .result();
            join(ann, "billing");
            join(again, "secret");
            join(bob, "billing");
            String ofAnn = "warning: user ann loses read on topic pay, and has 2 open connections with members of ";
            Path file = Files.writeString(folder.resolve("setup.yaml"), "acls: [{user: bob, topic: 'p*', deny: read}]");

            assertThat(run(broker, "root", "acls", "remove", "Group:payments", "all", "pay", "--dry-run")
                            .err())
                    .isEqualTo(ofAnn + "the groups billing, secret\n");
            assertThat(run(broker, "ops", "acls", "remove", "Group:payments", "all", "pay", "--dry-run")
                            .err())
                    .isEqualTo(ofAnn + "group billing\n");
            assertThat(run(broker, "root", "users", "remove", "app", "--dry-run")
                            .err())
                    .contains("user app loses the password and all tokens, and has 1 open connection");
            assertThat(run(broker, "root", "acls", "add", "Group:payments", "read", "other")
                            .err())
                    .isEmpty();
            String ofBob = "user bob loses read on topic pay, and has 1 open connection with members of group billing";
            assertThat(run(broker, "root", "apply", file.toString(), "--dry-run")
                            .err())
                    .contains(ofBob);
            assertThat(run(broker, "root", "acls", "add", "bob", "read", "p*", "--deny")
                            .err())
                    .contains(ofBob);
        }
    }

    private static void join(RawClient client, String group) throws IOException {
        client.call(
                        "consumerGroupHeartbeat",
                        "{groupId:'" + group + "',memberId:'" + client.socket.getLocalPort()
                                + "',memberEpoch:0,subscribedTopics:['pay']}")
                .result();
    }

    @Test
    void wrongNamesAndTokensWithoutTheClaimAreRefused() throws IOException {
        try (Broker broker = start();
                RawClient root = connect(broker, "eve", "root");
                RawHttp http = new RawHttp(broker.address())) {
            for (String principal : List.of("Group:", "Group:*", "group:a", "Role:a")) {
                assertThat(answer(
                                root,
                                "createAcls",
                                "{acls:[{principal:'" + principal + "',operation:'READ',type:'TOPIC',name:'pay'}]}"))
                        .contains("allowed: User:NAME, Group:NAME, or User:*");
            }
            RawHttp.Response refused = http.get("/session", "Authorization: Bearer " + provider.tokenOf("ann"));
            assertThat(refused.status()).isEqualTo(401);
            assertThat(refused.body()).contains("it has no claim groups", "sasl.oauthbearer.groups.claim.name");
        }
        settings.add("super.users=Group:*");
        assertThatThrownBy(this::start).hasMessageContaining("User:NAME or Group:NAME");
    }

    @Test
    @Tag("process")
    void forwardedRequestsAndStreamsKeepTheGroups() throws IOException {
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        Map<String, String> shared = new HashMap<>(Map.of(
                "cluster.keystore.location",
                folder.resolve("cluster.p12").toString(),
                "tls",
                "auto",
                "tls.required",
                "false",
                "admin.password",
                "correct horse battery"));
        settings.forEach(setting -> shared.put(setting.split("=", 2)[0], setting.split("=", 2)[1]));
        try (TestCluster cluster = new TestCluster(folder, 2, shared)) {
            cluster.start(1, 2);
            try (RawClient root = connect(cluster.broker(1), "eve", "root")) {
                letPaymentsButNoTempsUsePay(root);
                root.call("createTopics", "{topics:[{name:'pay',partitions:1,replicationFactor:1}]}")
                        .result();
                cluster.awaitMetadata();
            }
            try (RawClient root = connect(cluster.broker(1), "eve", "root");
                    RawClient here = connect(cluster.broker(1), "bob", "payments");
                    RawClient there = connect(cluster.broker(2), "bob", "payments")) {
                assertThat(answer(here, "fetch", FETCH) + answer(there, "fetch", FETCH))
                        .doesNotContain("error");
                assertThat(root.call(
                                        "checkAccessChange",
                                        "{createAcls:[{permission:'DENY',principal:'User:bob',operation:'READ',type:'TOPIC',name:'pay'}]}")
                                .result()
                                .get("effects"))
                        .hasToString("[\"user bob loses read on topic pay, and has 2 open connections\"]");
            }
            for (int id = 1; id <= 2; id++) {
                try (RawClient allowed = connect(cluster.broker(id), "ann", "payments");
                        RawClient denied = connect(cluster.broker(id), "ann", "payments", "temps");
                        RawHttp http = new RawHttp(cluster.broker(id).address())) {
                    JsonNode written = allowed.call(
                                    "produce", "{partitions:[{topic:'pay',partition:0,records:[{value:'x'}]}]}")
                            .result();
                    assertThat(written.toString()).doesNotContain("error");
                    assertThat(answer(allowed, "fetch", FETCH)).contains("\"value\":\"x\"");
                    assertThat(answer(denied, "fetch", FETCH)).contains(REFUSED);
                    String ofTemp = "Authorization: Bearer " + provider.tokenOf("ann", List.of("payments", "temps"));
                    try (RawHttp refused = new RawHttp(cluster.broker(id).address())) {
                        assertThat(refused.get("/topics/pay/stream", ofTemp).status())
                                .isEqualTo(403);
                    }
                    String login = "Authorization: Bearer " + provider.tokenOf("ann", List.of("payments"));
                    http.send(http.head("GET", "/topics/pay/stream?from=earliest", login) + "\r\n");
                    assertThat(http.readHead().status()).isEqualTo(200);
                    assertThat(http.readRecord().data()).contains("\"x\"");
                }
            }
            try (RawClient root = connect(cluster.broker(1), "eve", "root")) {
                cluster.stop(2);
                String acl = "[{principal:'User:bob',operation:'READ',type:'TOPIC',name:'pay'}]}";
                assertThat(answer(root, "checkAccessChange", "{createAcls:" + acl))
                        .doesNotContain("effects");
                assertThat(answer(root, "checkAccessChange", "{deleteAcls:" + acl))
                        .contains("broker 2 does not say");
            }
        }
    }
}
