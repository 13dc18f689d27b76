package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.common.schema.Schema;
import io.minikafka.it.TestBroker;
import io.minikafka.it.compatibility.IdentityProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors that copy more than records, from a broker with logins and ACLs. */
@Timeout(240)
final class MirroredSchemasAndAclsTest {
    private static final String PASSWORD = "correct horse battery";
    private static final Map<String, String> LOGIN = Map.of(
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "SCRAM-SHA-256",
            "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\""
                            + PASSWORD + "\";");
    private static final Acl READS = allowed(AclOperation.READ, ResourceType.TOPIC, "ord*");
    private static final Acl JOINS = allowed(AclOperation.READ, ResourceType.GROUP, "billing");
    private static final Acl RULES = allowed(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);

    @TempDir
    private static Path folder;

    private static Broker source;

    @BeforeAll
    static void startSource() throws IOException {
        source = TestBroker.start(
                folder.resolve("source"), "authentication=required", "authorization=acl", "admin.password=" + PASSWORD);
    }

    @AfterAll
    static void stopSource() {
        source.close();
    }

    @Test
    @Tag("long")
    void theyReachAClusterWhileItCopiesAndALastTimeAtThePromotion() throws Exception {
        Path key = folder.resolve("cluster.p12");
        ClusterKeyFiles.make(key, folder.resolve("cluster.pem"));
        Map<String, String> settings = Map.of(
                "authentication",
                "required",
                "authorization",
                "acl",
                "admin.password",
                PASSWORD,
                "tls",
                "auto",
                "tls.required",
                "false",
                "cluster.keystore.location",
                key.toString());
        try (TestCluster cluster = new TestCluster(folder.resolve("cluster"), 3, settings)) {
            cluster.start(1, 2, 3);
            try (MiniKafkaAdmin there = admin(TestBroker.addressOf(source));
                    MiniKafkaAdmin here = admin(TestBroker.addressOf(cluster.broker(2)))) {
                eventually(() -> here.schemas().listSchemas().get());
                cluster.stop(1); // so the mirror controller does not lead the registry
                cluster.start(1);
                there.schemas()
                        .registerSchema("a", new Schema(SchemaType.AVRO, "\"int\""))
                        .get();
                there.createAcls(List.of(READS, RULES)).get();

                here.createMirror(mirror("admin:" + PASSWORD).withAcls(true)).get();
                eventually(() -> assertThat(here.schemas().getSchemaById(1).get().subject)
                        .isEqualTo("a"));
                eventually(() -> assertThat(here.listAcls(AclFilter.ALL).get()).containsExactly(READS));

                there.schemas()
                        .registerSchema("a", new Schema(SchemaType.AVRO, "\"long\""))
                        .get();
                there.deleteAcls(List.of(AclFilter.of(READS))).get();
                eventually(() -> assertThat(here.schemas().getSchemaById(2).get().version)
                        .isEqualTo(2));
                eventually(() -> assertThat(here.listAcls(AclFilter.ALL).get()).isEmpty());
                eventually(() -> assertThat(here.describeMirrors().get().get(0).warnings)
                        .anySatisfy(
                                one -> assertThat(one).contains("on the cluster are not copied", RULES.toString())));

                there.schemas()
                        .registerSchema("b", new Schema(SchemaType.AVRO, "\"double\""))
                        .get();
                there.createAcls(List.of(JOINS)).get();
                here.alterMirror("move", new MirrorChange(MirrorChange.Action.PROMOTE))
                        .get();
                eventually(() ->
                        assertThat(here.describeMirrors().get().get(0).state).isEqualTo(MirrorState.PROMOTED));
                assertThat(here.schemas().getSchemaById(3).get().subject).isEqualTo("b");
                assertThat(here.listAcls(AclFilter.ALL).get()).containsExactly(JOINS);
            }
        }
    }

    @Test
    void anAclThatIsRevokedOnEitherSideStaysRevokedAndOurOwnOnesStay() throws Exception {
        String[] secure = {"authentication=required", "authorization=acl", "admin.password=" + PASSWORD};
        Acl own = allowed(AclOperation.READ, ResourceType.TOPIC, "own");
        Acl later = allowed(AclOperation.READ, ResourceType.TOPIC, "later");
        try (Broker primary = TestBroker.start(folder.resolve("primary"), secure);
                MiniKafkaAdmin there = admin(TestBroker.addressOf(primary))) {
            there.createAcls(List.of(READS, JOINS)).get();
            try (Broker standby = TestBroker.start(folder.resolve("standby"), secure);
                    MiniKafkaAdmin here = admin(TestBroker.addressOf(standby))) {
                here.createAcls(List.of(own)).get();
                here.createMirror(new NewMirror("standby", TestBroker.addressOf(primary))
                                .withSourceConfig(LOGIN)
                                .withAcls(true))
                        .get();
                eventually(() -> assertThat(here.describeMirrors().get().get(0).warnings)
                        .anySatisfy(one -> assertThat(one).contains("that the source lacks", own.toString())));
                assertThat(here.deleteAcls(List.of(AclFilter.of(JOINS))).get()).hasSize(1);
            }

            there.deleteAcls(List.of(AclFilter.of(READS))).get();
            there.createAcls(List.of(later)).get();

            try (Broker standby = TestBroker.start(folder.resolve("standby"), secure);
                    MiniKafkaAdmin here = admin(TestBroker.addressOf(standby))) {
                eventually(() -> assertThat(here.listAcls(AclFilter.ALL).get()).containsExactlyInAnyOrder(own, later));
            }
        }
    }

    @Test
    void theAclsOfGroupsAreCopiedOnlyToABrokerWhoseUsersHaveGroups() throws Exception {
        String[] secure = {"authentication=required", "authorization=acl", "admin.password=" + PASSWORD};
        Acl denial = Acl.of(AclPermission.DENY, "Group:temps", Acl.ANY, AclOperation.READ, ResourceType.TOPIC, "*");
        List<String> withGroups = new ArrayList<>(new IdentityProvider(folder).brokerSettings());
        withGroups.addAll(List.of(secure));
        withGroups.add("sasl.oauthbearer.groups.claim.name=groups");
        try (Broker primary = TestBroker.start(folder.resolve("primary-with-groups"), secure);
                MiniKafkaAdmin there = admin(TestBroker.addressOf(primary))) {
            there.createAcls(List.of(READS, denial)).get();
            try (Broker standby = TestBroker.start(folder.resolve("standby-with-groups"), secure);
                    MiniKafkaAdmin here = admin(TestBroker.addressOf(standby))) {
                here.createMirror(new NewMirror("standby", TestBroker.addressOf(primary))
                                .withSourceConfig(LOGIN)
                                .withAcls(true))
                        .get();
                eventually(() -> assertThat(
                                here.describeMirrors().get().get(0).obstacles.toString())
                        .contains("groups.claim.name", denial.toString()));
                assertThat(here.listAcls(AclFilter.ALL).get()).doesNotContain(denial);
            }

            try (Broker standby =
                            TestBroker.start(folder.resolve("standby-with-groups"), withGroups.toArray(String[]::new));
                    MiniKafkaAdmin here = admin(TestBroker.addressOf(standby))) {
                eventually(
                        () -> assertThat(here.listAcls(AclFilter.ALL).get()).containsExactlyInAnyOrder(READS, denial));
            }
        }
    }

    @Test
    void createTellsAtOnceWhatCannotBeCopied() throws Exception {
        try (Broker target = TestBroker.start(folder.resolve("target"));
                MiniKafkaAdmin here = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(target)))) {
            assertThatThrownBy(
                            () -> here.createMirror(mirror("admin:" + PASSWORD).withAcls(true))
                                    .get())
                    .hasMessageContaining("this broker has authorization=off");
            assertThatThrownBy(() ->
                            here.createMirror(mirror("admin:not this one")).get())
                    .hasMessageContaining("it answers 401")
                    .hasMessageNotContaining("not this one");
            assertThat(here.describeMirrors().get()).isEmpty();
        }
    }

    private static NewMirror mirror(String registryLogin) {
        Map<String, String> config = new HashMap<>(LOGIN);
        config.put("basic.auth.user.info", registryLogin);
        return new NewMirror("move", TestBroker.addressOf(source))
                .withSourceConfig(config)
                .withSchemasFrom("http://" + TestBroker.addressOf(source));
    }

    private static MiniKafkaAdmin admin(String address) {
        Map<String, String> config = new HashMap<>(LOGIN);
        config.put("bootstrap.servers", address);
        return new MiniKafkaAdmin(config);
    }

    private static Acl allowed(AclOperation operation, ResourceType type, String names) {
        return Acl.of(AclPermission.ALLOW, "User:ann", Acl.ANY, operation, type, names);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(assertion);
    }
}
