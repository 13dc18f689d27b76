package io.minikafka.it.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.compatibility.IdentityProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application with an outdated password shares its address with other users, as behind a proxy. */
@Tag("process")
@Timeout(180)
final class OutdatedPasswordTest {
    private static final String PASSWORD = "the-password-of-admin";

    @TempDir
    Path folder;

    private static int status(Broker broker, String authorization) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            return http.get("/session", "Authorization: " + authorization).status();
        }
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private static KafkaProducer<String, String> outdatedProducer(Broker broker) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        TestBroker.addressOf(broker),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-256",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required"
                                + " username=\"billing\" password=\"outdated\";"),
                new StringSerializer(),
                new StringSerializer());
    }

    private String doctor(Broker broker, String user, String timeout) throws IOException {
        Path login = Files.writeString(folder.resolve("login.properties"), "user=" + user + "\npassword=" + PASSWORD);
        String address = TestBroker.addressOf(broker);
        return CliTestBase.run(
                        "doctor",
                        "--bootstrap-server",
                        address,
                        "--command-config",
                        login.toString(),
                        "--timeout",
                        timeout)
                .out();
    }

    @Test
    void eightProducersLockOutNeitherTheAdministratorNorTokens() throws IOException {
        IdentityProvider provider = new IdentityProvider(folder);
        List<String> settings = new ArrayList<>(provider.brokerSettings());
        settings.addAll(List.of("authentication=required", "admin.password=" + PASSWORD));
        List<KafkaProducer<String, String>> producers = new ArrayList<>();
        try (Broker broker = TestBroker.start(folder.resolve("data"), settings.toArray(String[]::new))) {
            for (int i = 0; i < 8; i++) {
                producers.add(outdatedProducer(broker));
            }
            await("the queue of the address is full")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> status(broker, basic("billing", "outdated")) == 503);

            for (int i = 0; i < 6; i++) {
                assertThat(status(broker, "Bearer " + provider.tokenOf("ann", Duration.ofHours(-1))))
                        .isEqualTo(401);
                assertThat(status(broker, "Bearer " + provider.tokenOf("ann"))).isEqualTo(200);
            }
            assertThat(status(broker, basic("admin", "mistyped"))).isEqualTo(401);
            assertThat(status(broker, basic("admin", PASSWORD))).isEqualTo(200);
            assertThat(doctor(broker, "admin", "1m")).contains("ok    broker", "ok    address");
            assertThat(doctor(broker, "billing", "2s")).contains("FAIL").doesNotContain("which program uses the port");
        } finally {
            producers.forEach(producer -> producer.close(Duration.ZERO));
        }
    }
}
