package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.clients.RestartedBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of all kinds log in over TLS with each mechanism, at a broker that began with {@code --secure}. */
@Timeout(90)
@Tag("foreign")
@Tag("black-box")
final class LoginsTest {
    private static final String PASSWORD = "correct, horse = battery";

    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER");

    @TempDir
    static Path folder;

    private static IdentityProvider provider;
    private static RestartedBroker broker;

    @BeforeAll
    static void start() throws IOException {
        provider = new IdentityProvider(folder);
        List<String> settings = new ArrayList<>(provider.brokerSettings());
        settings.addAll(List.of(
                "authentication=required",
                "authorization=acl",
                "super.users=User:ann",
                "tls=auto",
                "admin.password=" + PASSWORD));
        broker = new RestartedBroker(folder, settings.toArray(new String[0]));
        broker.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static String certificate() {
        return folder.resolve("data/tls/broker.pem").toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8.2", "3.9.2", "4.3.2", "4.4.0"})
    void kafkaClients(String version) throws Exception {
        String settings = String.join(
                "\n",
                "bootstrap.servers=" + broker.address(),
                "security.protocol=SASL_SSL",
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + certificate(),
                "mechanisms=" + String.join(",", MECHANISMS),
                "password=" + PASSWORD,
                "token=" + provider.tokenOf("ann"),
                "auto.offset.reset=earliest",
                "group.id=" + KafkaClients.unique("logins"));

        String said = version.equals("4.4.0")
                ? new SecureClient().apply(settings)
                : new KafkaVersion(version).run(SecureClient.class, settings);

        assertThat(said).isEqualTo(version + " read " + MECHANISMS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void kcat(String mechanism) throws Exception {
        List<String> login = List.of(
                "security.protocol=SASL_SSL",
                "ssl.ca.location=" + certificate(),
                "sasl.mechanisms=" + mechanism,
                "sasl.username=admin",
                "sasl.password=" + PASSWORD);
        List<String> command = new ArrayList<>(List.of("kcat", "-b", broker.address()));
        login.forEach(setting -> command.addAll(List.of("-X", setting)));
        Program kcat = Program.find(command, List.of("-V"));
        String topic = KafkaClients.unique("kcat");

        kcat.run(mechanism + "\n", "-P", "-t", topic);

        assertThat(kcat.run("", "-C", "-t", topic, "-e", "-q")).containsExactly(mechanism);
    }

    @Test
    void confluentKafka() throws Exception {
        assertWritesAndReads(OtherLanguagesTest.confluentKafka("confluent_login.py"));
    }

    @Test
    void kafkaPython() throws Exception {
        assertWritesAndReads(OtherLanguagesTest.kafkaPython("kafka_python_login.py"));
    }

    @Test
    void kafkajs() throws Exception {
        assertWritesAndReads(OtherLanguagesTest.kafkajs("kafkajs_login.js"));
    }

    private static void assertWritesAndReads(Program program) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                broker.address(),
                certificate(),
                "admin",
                PASSWORD,
                provider.tokenOf("ann"),
                KafkaClients.unique("logins")));
        words.addAll(MECHANISMS);

        assertThat(program.run("", words.toArray(new String[0]))).containsExactlyElementsOf(MECHANISMS);
    }
}
