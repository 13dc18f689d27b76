package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.it.TestBroker;
import io.minikafka.it.security.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands to a broker that refuses connections without TLS. */
@Tag("quick")
final class TlsCommandsTest extends CliTestBase {
    @Test
    void theDoctorFindsNothingWrongWithTheRightSettings() throws Exception {
        try (Broker broker = TestBroker.start(folder.resolve("tls"), "offsets.topic.num.partitions=1", "tls=auto")) {
            Path settings = Files.writeString(
                    folder.resolve("client.properties"),
                    "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location="
                            + escaped(folder.resolve("tls/tls/broker.pem")) + "\n");
            String address = "localhost:" + broker.address().getPort();

            Ran ran = run("doctor", "--command-config", settings.toString(), "--bootstrap-server", address);

            assertThat(ran.out())
                    .contains("ok    readiness     the broker is ready", "ok    certificate   ")
                    .doesNotContain("FAIL");
        }
    }

    @ParameterizedTest
    @CsvSource({"-9, -1, has expired", "1, 90, is not valid before"})
    void aCertificateThatIsNotValidNowIsNamedAsTheCause(int fromDay, int toDay, String reason) throws Exception {
        TestCertificate root = TestCertificate.root();
        String finding = "FAIL  certificate   the broker's certificate " + reason;
        try (Broker broker = startWith(root.server(fromDay, toDay, "127.0.0.1"))) {
            String address = TestBroker.addressOf(broker);

            assertThat(run("doctor", "--command-config", trusting(root), "--bootstrap-server", address)
                            .out())
                    .contains(finding)
                    .doesNotContain("mini-kafka login");
            assertThat(run("doctor", "--bootstrap-server", address).out()).contains(finding);
            assertThat(run("topics", "list", "--command-config", trusting(root), "--bootstrap-server", address)
                            .err())
                    .contains("renew it");
        }
    }

    @Test
    void theDoctorNamesAnIntermediateCertificateThatExpiresFirst() throws Exception {
        TestCertificate root = TestCertificate.root();
        try (Broker broker = startWith(root.intermediate(3).server(-1, 88, "127.0.0.1"))) {
            Ran ran = run(
                    "doctor", "--command-config", trusting(root), "--bootstrap-server", TestBroker.addressOf(broker));

            assertThat(ran.out())
                    .contains(
                            "WARN  certificate", "\"CN=intermediate\" in the broker's chain is valid for 2 more days");
        }
    }

    @Test
    void aMissingIntermediateIsNamedAtStartupAndByTheDoctor() throws Exception {
        TestCertificate root = TestCertificate.root();
        TestCertificate issuer = root.intermediate(90);
        TestCertificate own = issuer.server(-1, 88, "127.0.0.1");
        Path file = Files.writeString(folder.resolve("alone.pem"), own.certificate() + root.certificate() + own.key());
        String found = "comes without that of its issuer \"CN=intermediate\"";
        try (CapturedLog log = new CapturedLog();
                Broker broker = startWith(file)) {
            assertThat(log.warnings()).anyMatch(line -> line.contains(found));
            for (TestCertificate trusted : List.of(root, issuer)) { // only the second one can connect
                assertThat(doctor(broker, trusted)).contains("WARN  certificate", found);
            }
        }
    }

    @Test
    @Tag("process") // the broker looks for new files every 10 s
    void theDoctorNamesARefusedRenewalUntilItIsCorrected() throws Exception {
        TestCertificate root = TestCertificate.root();
        Path file = root.server(-1, 88, "127.0.0.1").writeTo(folder.resolve("renewed.pem"));
        try (Broker broker = startWith(file)) {
            root.server(-9, -1, "127.0.0.1").writeTo(file);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(doctor(broker, root))
                            .contains("FAIL  certificate", "refuses its changed files", "expired at"));

            root.server(-1, 99, "127.0.0.1").writeTo(file);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(doctor(broker, root)).doesNotContain("FAIL  certificate"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256"})
    void aCommandWithDefaultSettingsReachesABrokerThatAllowsOnlyChaCha20(String suite) throws Exception {
        TestCertificate root = TestCertificate.root();
        Path file = root.server(-1, 88, "127.0.0.1").writeTo(folder.resolve("broker.pem"));
        try (Broker broker = startWith(file, "ssl.cipher.suites=" + suite)) {
            assertThat(doctor(broker, root)).contains("ok    readiness").doesNotContain("FAIL  broker");
        }
    }

    private String doctor(Broker broker, TestCertificate trusted) throws IOException {
        return run("doctor", "--command-config", trusting(trusted), "--bootstrap-server", TestBroker.addressOf(broker))
                .out();
    }

    private Broker startWith(TestCertificate certificate) throws IOException {
        return startWith(certificate.writeTo(folder.resolve("broker.pem")));
    }

    private Broker startWith(Path keystore, String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.addAll(List.of("offsets.topic.num.partitions=1", "tls=on", "ssl.keystore.location=" + keystore));
        return TestBroker.start(Files.createTempDirectory(folder, "data"), settings.toArray(String[]::new));
    }

    private String trusting(TestCertificate root) throws IOException {
        Path trusted = Files.writeString(folder.resolve("root.pem"), root.certificate());
        String settings = "security.protocol=SSL\nssl.truststore.location=" + escaped(trusted);
        return Files.writeString(folder.resolve("trusting.properties"), settings)
                .toString();
    }

    /** A path of Windows as a properties file needs it. */
    private static String escaped(Path path) {
        return path.toString().replace("\\", "\\\\");
    }
}
