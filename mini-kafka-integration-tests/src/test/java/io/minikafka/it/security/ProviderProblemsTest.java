package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.RatisCluster;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import io.minikafka.it.compatibility.IdentityProvider;
import io.minikafka.it.compatibility.KeyServer;
import io.minikafka.it.compatibility.PrivateAuthority;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An identity provider that cannot be used is reported with its cause: in the log at startup, by doctor, and to clients. */
@Timeout(120)
final class ProviderProblemsTest {
    private static final String PASSWORD = "the-password-of-admin";

    @TempDir
    Path folder;

    private PrivateAuthority authority;
    private IdentityProvider provider;
    private KeyServer keys;

    @BeforeEach
    void startTheProvider() throws Exception {
        authority = new PrivateAuthority(folder.resolve("authority"));
        provider = new IdentityProvider(folder);
        keys = new KeyServer(folder, authority.context(Optional.of(authority.issue("/CN=id", "IP:127.0.0.1"))));
        Files.writeString(folder.resolve("discovery"), "{\"issuer\":\"id\",\"jwks_uri\":\"https://id/certs\"}");
        Files.writeString(folder.resolve("page"), "<html>Sign in</html>");
    }

    @AfterEach
    void stopTheProvider() {
        keys.close();
    }

    private Broker start(String url, String truststore) throws IOException {
        return TestBroker.start(
                folder.resolve("data"),
                "authentication=required",
                "admin.password=" + PASSWORD,
                "sasl.oauthbearer.jwks.endpoint.url=" + url,
                "sasl.oauthbearer.expected.issuer=" + IdentityProvider.ISSUER,
                "sasl.oauthbearer.expected.audience=mini-kafka",
                "sasl.oauthbearer.truststore.location=" + (truststore.isEmpty() ? "" : folder.resolve(truststore)));
    }

    private Ran doctor(Broker broker) throws IOException {
        Path login = Files.writeString(folder.resolve("admin.properties"), "user=admin\npassword=" + PASSWORD);
        return CliTestBase.run(
                "doctor", "--bootstrap-server", TestBroker.addressOf(broker), "--command-config", login.toString());
    }

    private RawHttp.Response withToken(Broker broker) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            return http.get("/session", "Authorization: Bearer " + provider.tokenOf("ann"));
        }
    }

    @Test
    void anUnknownAuthority() throws IOException {
        assertReported(
                keys.url("keys.json"), "", "does not trust its certificate", "sasl.oauthbearer.truststore.location");
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            discovery | authority/ca.crt | answers with its discovery document | "https://id/certs"
            page      | authority/ca.crt | not a JSON web key set              | jwks.endpoint.url
            missing   | authority/ca.crt | HTTP status 404                     | jwks.endpoint.url
            keys.json | missing.pem      | TLS settings for it cannot be used  | missing.pem
            """)
    void aWrongSetting(String file, String truststore, String cause, String advice) throws IOException {
        assertReported(keys.url(file), truststore, cause, advice);
    }

    @Tag("process")
    @Test
    void aCertificateForAnotherHost() throws IOException {
        String url = keys.url("keys.json").replace("127.0.0.1", "localhost");

        assertReported(url, "authority/ca.crt", "its certificate is for another host", "localhost");
    }

    @Tag("process")
    @Test
    void aProviderThatIsNotUpYetEndsNoClient() throws IOException {
        try (Broker broker = start("https://127.0.0.1:" + FreePorts.choose(1).get(0), "")) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> doctor(broker).out().contains("FAIL  provider"));
            assertThat(doctor(broker).out()).contains("it does not answer", "start it");

            Path token = Files.writeString(folder.resolve("token"), provider.tokenOf("ann"));
            try (MiniKafkaAdmin client = new MiniKafkaAdmin(Map.of(
                    "bootstrap.servers",
                    TestBroker.addressOf(broker),
                    "sasl.mechanism",
                    "OAUTHBEARER",
                    "sasl.oauthbearer.token.endpoint.url",
                    token.toUri().toString(),
                    "request.timeout.ms",
                    "5000",
                    "default.api.timeout.ms",
                    "5000"))) {
                assertThatThrownBy(() -> client.listTopics().join())
                        .hasMessageContaining("it does not answer")
                        .matches(failure -> BrokerException.of(failure).retriable());
            }
        }
    }

    private void assertReported(String url, String truststore, String cause, String advice) throws IOException {
        try (CapturedLog log = new CapturedLog();
                Broker broker = start(url, truststore)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> log.messages().stream().anyMatch(line -> line.contains(cause)));

            Ran doctor = doctor(broker);
            assertThat(doctor.out()).contains("FAIL  provider", cause, advice).contains("ok    readiness");
            assertThat(doctor.status()).isEqualTo(1);
            assertThat(withToken(broker).message()).contains(cause).doesNotContain(url, folder.toString());
            Path token = Files.writeString(folder.resolve("token"), provider.tokenOf("ann"));
            try (MiniKafkaAdmin client = new MiniKafkaAdmin(Map.of(
                    "bootstrap.servers", TestBroker.addressOf(broker),
                    "sasl.mechanism", "OAUTHBEARER",
                    "sasl.oauthbearer.token.endpoint.url", token.toUri().toString()))) {
                assertThatThrownBy(() -> client.listTopics().join())
                        .hasMessageContaining(cause)
                        .matches(failure -> BrokerException.of(failure).code() == ErrorCode.SASL_AUTHENTICATION_FAILED);
            }
        }
    }

    @Test
    void aProviderThatRecoversNeedsNoRestart() throws IOException {
        try (CapturedLog log = new CapturedLog();
                Broker broker = start(keys.url("later.json"), "authority/ca.crt")) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> log.messages().stream().anyMatch(line -> line.contains("404")));

            Files.copy(folder.resolve("keys.json"), folder.resolve("later.json"));

            await().atMost(Duration.ofMinutes(1)).until(() -> withToken(broker).status() == 200);
            assertThat(doctor(broker).out()).contains("ok    readiness").doesNotContain("provider");
        }
    }

    @Tag("process")
    @Test
    void doctorAsksEachBrokerOfACluster() throws IOException {
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        Path login = Files.writeString(
                folder.resolve("admin.properties"),
                "security.protocol=SSL\nuser=admin\npassword=" + PASSWORD + "\nssl.truststore.location="
                        + folder.resolve("cluster.pem"));
        try (RatisCluster cluster = new RatisCluster(
                folder,
                FreePorts.choose(3),
                "tls=auto",
                "cluster.keystore.location=" + folder.resolve("cluster.p12"),
                "authentication=required",
                "admin.password=" + PASSWORD,
                "sasl.oauthbearer.jwks.endpoint.url=" + keys.url("keys.json"),
                "sasl.oauthbearer.expected.issuer=" + IdentityProvider.ISSUER,
                "sasl.oauthbearer.expected.audience=mini-kafka")) {
            cluster.start(1, 2, 3);

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(CliTestBase.run(
                                            "doctor",
                                            "--bootstrap-server",
                                            cluster.address(1),
                                            "--command-config",
                                            login.toString())
                                    .out())
                            .contains("broker 1: the keys", "broker 2: the keys", "broker 3: the keys"));
        }
    }

    @Tag("process")
    @Test
    void aSilentProviderDelaysNeitherTheStartNorPasswords() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                Broker broker = start("https://127.0.0.1:" + silent.getLocalPort(), "")) {
            assertThat(doctor(broker).out()).contains("ok    readiness", "  provider");
        }
    }
}
