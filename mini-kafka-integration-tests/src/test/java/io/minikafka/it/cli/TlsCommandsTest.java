package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import io.minikafka.it.security.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private Broker startWith(TestCertificate certificate) throws IOException {
        return TestBroker.start(
                Files.createTempDirectory(folder, "data"),
                "offsets.topic.num.partitions=1",
                "tls=on",
                "ssl.keystore.location=" + certificate.writeTo(folder.resolve("broker.pem")));
    }

    private String trusting(TestCertificate root) throws IOException {
        String settings =
                "security.protocol=SSL\nssl.truststore.location=" + escaped(root.writeTo(folder.resolve("root.pem")));
        return Files.writeString(folder.resolve("trusting.properties"), settings)
                .toString();
    }

    /** A path of Windows as a properties file needs it. */
    private static String escaped(Path path) {
        return path.toString().replace("\\", "\\\\");
    }
}
