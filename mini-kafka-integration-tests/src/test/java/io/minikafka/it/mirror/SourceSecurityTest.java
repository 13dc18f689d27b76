package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.feature.mirror.source.SourceConfig;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.config.ConfigException;
import io.minikafka.it.TestBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mirror's source with TLS, logins and permissions. */
@Timeout(60)
final class SourceSecurityTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String WITH_PASSWORD = "password=" + PASSWORD;
    private static final Acl ANN_DESCRIBES =
            Acl.of(AclPermission.ALLOW, "User:ann", "*", AclOperation.DESCRIBE, ResourceType.TOPIC, "ord*");

    private static Broker logins;
    private static Broker tls;
    private static String certificate;
    private static String key;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path pem = folder.resolve("tls/tls/broker.pem");
        logins = TestBroker.start(
                folder.resolve("logins"), "authentication=required", "authorization=acl", "admin." + WITH_PASSWORD);
        tls = TestBroker.start(
                folder.resolve("tls"),
                "tls=auto",
                "authentication=required",
                "admin." + WITH_PASSWORD,
                "ssl.client.auth=required",
                "ssl.truststore.location=" + pem);
        certificate = Files.readString(pem);
        key = Files.readString(pem.resolveSibling("broker.key"));
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(
                Map.of("bootstrap.servers", TestBroker.addressOf(logins), "user", "admin", "password", PASSWORD))) {
            admin.rpc("createUser", "{\"name\":\"ann\",\"password\":\"" + PASSWORD + "\"}")
                    .join();
            admin.rpc("createTopics", "{\"topics\":[{\"name\":\"orders\"},{\"name\":\"hidden\"}]}")
                    .join();
            admin.createAcls(List.of(ANN_DESCRIBES)).join();
        }
    }

    @AfterAll
    static void nothingLeaks() {
        logins.close();
        tls.close();
        LeakPresenceDetector.check();
    }

    private static Source.Cluster metadata(Broker broker, String... settings) {
        try (TestSource source = new TestSource(TestBroker.addressOf(broker), settings)) {
            return source.get(Source::metadata);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void logsInAndNamesAWrongPassword(String mechanism) {
        String jaas = "sasl.jaas.config=Module required username=\"admin\" password=\"" + PASSWORD + "\";";

        assertThat(metadata(logins, "security.protocol=SASL_PLAINTEXT", "sasl.mechanism=" + mechanism, jaas)
                        .topics())
                .containsKey("orders");
        assertThatThrownBy(() -> metadata(logins, "sasl.mechanism=" + mechanism, "user=admin", "password=mistyped"))
                .hasMessageContaining("refuses the login of user admin with " + mechanism)
                .hasMessageNotContaining("mistyped");
    }

    @Test
    void aMissingLoginIsNamed() {
        assertThatThrownBy(() -> metadata(logins)).hasMessageContaining("if it wants a login, set security.protocol");
    }

    @Test
    void aWrongMechanismIsAnsweredWithTheRightOnes() throws IOException {
        try (EditingRelay relay = new EditingRelay(logins.address(), (header, response) -> {
                    if (response instanceof SaslHandshakeResponseData handshake) {
                        handshake.setErrorCode((short) 33).setMechanisms(List.of("PLAIN"));
                    }
                });
                TestSource source = new TestSource(relay.address(), "user=admin", WITH_PASSWORD)) {
            assertThatThrownBy(() -> source.get(Source::metadata))
                    .hasMessageEndingWith("does not allow SCRAM-SHA-256; set sasl.mechanism to one of [PLAIN]");
        }
    }

    @Test
    void aConnectionIsReplacedBeforeItsLoginEnds() throws IOException {
        try (EditingRelay relay = new EditingRelay(logins.address(), (header, response) -> {
                    if (response instanceof SaslAuthenticateResponseData login) {
                        login.setSessionLifetimeMs(500);
                    }
                });
                TestSource source = new TestSource(relay.address(), "user=admin", WITH_PASSWORD)) {
            Source.Wanted wanted = source.wanted("orders", 0);
            source.read(wanted);

            await().until(() -> source.read(wanted).newConnection());
        }
    }

    @Test
    void eachMissingPermissionIsNamed() {
        TopicPartition hidden = new TopicPartition("hidden", 0);
        try (TestSource ann = new TestSource(TestBroker.addressOf(logins), "user=ann", WITH_PASSWORD)) {
            assertThat(ann.get(Source::metadata).topics()).containsOnlyKeys("orders");
            assertThat(ann.read(ann.wanted("orders", 0)).error()).contains("orders-0", "allow it READ on the topic");
            assertThat(ann.get(from -> from.offsets(List.of(hidden), Source.LATEST))
                            .get(hidden)
                            .error()
                            .orElseThrow())
                    .hasMessageContaining("DESCRIBE on the topic");
            assertThat(ann.get(from -> from.configs(List.of("orders")))
                            .get("orders")
                            .error()
                            .orElseThrow())
                    .hasMessageContaining("DESCRIBE_CONFIGS on the topic");
            assertThatThrownBy(() -> ann.get(Source::acls)).hasMessageContaining("DESCRIBE on the cluster");
        }
    }

    @Test
    void aclsOfUnknownKindsAreNamed() throws IOException {
        try (EditingRelay relay = new EditingRelay(logins.address(), (header, response) -> {
                    if (response instanceof DescribeAclsResponseData acls) {
                        acls.resources().add(acls.resources().get(0).duplicate().setResourceType((byte) 6));
                    }
                });
                TestSource source = new TestSource(relay.address(), "user=admin", WITH_PASSWORD)) {
            Source.Acls acls = source.get(Source::acls);

            assertThat(acls.acls()).contains(ANN_DESCRIBES);
            assertThat(acls.unknown()).singleElement().asString().contains("of type 6");
        }
    }

    @Test
    void keysAndCertificatesAreText() {
        String trusted = "ssl.truststore.certificates=" + certificate.replace('\n', ' '); // as in a properties file

        assertThat(metadata(
                                tls,
                                "security.protocol=SASL_SSL",
                                trusted,
                                "ssl.keystore.key=" + key,
                                "ssl.keystore.certificate.chain=" + certificate,
                                "user=admin",
                                WITH_PASSWORD)
                        .id())
                .isNotEmpty();
        assertThatThrownBy(() -> metadata(tls, "security.protocol=SSL", trusted))
                .hasMessageContaining("ssl.keystore.key");
        assertThatThrownBy(() -> metadata(tls, "security.protocol=SSL"))
                .hasMessageContainingAll("not trusted", "ssl.truststore.certificates");
        assertThatThrownBy(() -> metadata(tls)).hasMessageContaining("security.protocol=SSL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SSL       | ssl.truststore.location             | has no setting ssl.truststore.location
            SSL       | sasl.oauthbearer.token.endpoint.url | needs sasl.mechanism=OAUTHBEARER
            SSL       | bootstrap.servers                   | give it as the source alone
            SSL       | ssl.truststore.certificates         | ssl.truststore.certificates has no certificate
            SSL       | ssl.keystore.key                    | ssl.keystore.certificate.chain has no certificate
            PLAINTEXT | ssl.keystore.key                    | set it to SSL
            SASL_SSL  | password                            | there is no user
            """)
    void aWrongSettingIsNamedWithoutItsValue(String protocol, String name, String problem) {
        Map<String, String> settings =
                Map.of("security.protocol", protocol, name, "a secret", "basic.auth.user.info", "skipped");

        assertThatThrownBy(() -> SourceConfig.of(TestBroker.addressOf(logins), settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContainingAny("a secret", "basic.auth");
    }
}
