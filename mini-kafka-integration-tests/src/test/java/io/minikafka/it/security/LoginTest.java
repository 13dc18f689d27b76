package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins over JSON-RPC: of native clients, and of one that somebody wrote in twenty lines. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("quick")
final class LoginTest {
    private static final String PASSWORD = "correct horse, \"battery\" = staple";

    @TempDir
    Path folder;

    private Broker broker;

    @BeforeEach
    void start() throws IOException {
        broker = TestBroker.start(folder.resolve("data"), "authentication=required", "admin.password=" + PASSWORD);
    }

    @AfterEach
    void nothingLeaks() {
        broker.close();
        LeakPresenceDetector.check();
    }

    private Map<String, String> settings(String... more) {
        Map<String, String> settings = new HashMap<>(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "user", "admin", "password", PASSWORD));
        for (String setting : more) {
            settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return settings;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"})
    void clientsLogInOnEveryConnection(String mechanism) {
        produce(settings("sasl.mechanism=" + mechanism));

        try (var consumer = new MiniKafkaConsumer<>(
                settings("sasl.mechanism=" + mechanism, "group.id=g", "auto.offset.reset=earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            List<String> read = new ArrayList<>();
            await().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() == 1;
            });
        }
    }

    private static void produce(Map<String, String> settings) {
        try (var producer = new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).join();
        }
    }

    @Test
    void kafkasSettingsWork() {
        Map<String, String> settings = settings(
                "security.protocol=SASL_PLAINTEXT",
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=admin password=\""
                        + PASSWORD.replace("\"", "\\\"") + "\";");
        settings.keySet().removeAll(List.of("user", "password"));

        produce(settings);
    }

    @Test
    void aWrongPasswordIsOneClearErrorAtOnce() {
        Map<String, String> wrong = settings("password=wrong");

        assertThatThrownBy(() -> produce(wrong)).hasStackTraceContaining("user admin cannot log in at 127.0.0.1:");
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(wrong)) {
            assertThatThrownBy(() -> admin.listTopics().join())
                    .hasStackTraceContaining("there is no such user, or the password is wrong");
        }
        try (var consumer = new MiniKafkaConsumer<>(
                settings("password=wrong", "group.id=g"), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                    .hasStackTraceContaining("there is no such user, or the password is wrong");
        }
    }

    @Test
    void whoDoesNotLogInIsToldHow() throws IOException {
        Map<String, String> stranger = settings();
        stranger.keySet().removeAll(List.of("user", "password"));
        assertThatThrownBy(() -> produce(stranger)).hasStackTraceContaining("set user and password in the client");

        try (RawClient client = new RawClient(broker.address())) {
            assertThat(client.call("apiVersions", "{}").result().has("methods")).isTrue();
            assertThat(client.call("metadata", "{}").code()).isEqualTo(ErrorCode.ILLEGAL_SASL_STATE.number());
            assertThat(client.call("authenticate", "{user:'admin',password:'wrong'}")
                            .code())
                    .isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.number());
            assertThat(client.call("authenticate", "{user:'admin',password:'" + PASSWORD.replace("\"", "\\\"") + "'}")
                            .result()
                            .get("done")
                            .asBoolean())
                    .isTrue();
            assertThat(client.call("metadata", "{}").result().has("topics")).isTrue();
        }
    }

    @Test
    void strangersDoNotUseUpWhatOthersNeedToLogIn() throws IOException {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(settings());
                RawClient stranger = new RawClient(broker.address())) {
            admin.rpc("alterQuotas", "{\"changes\":[{\"user\":\"ANONYMOUS\",\"set\":{\"request_percentage\":0.0001}}]}")
                    .join();

            assertThat(stranger.call("apiVersions", "{}").result().has("throttleTimeMs"))
                    .isFalse();
        }
    }

    @Test
    void aNewPasswordEndsTheConnectionsOfTheOldOne() throws IOException {
        try (RawClient client = new RawClient(broker.address());
                MiniKafkaAdmin admin = new MiniKafkaAdmin(settings())) {
            client.call("authenticate", "{user:'admin',password:'" + PASSWORD.replace("\"", "\\\"") + "'}")
                    .result();
            admin.rpc("changePassword", "{\"user\":\"admin\",\"password\":\"another password\"}");

            assertThat(client.isAtEnd()).isTrue();
        }
        produce(settings("password=another password"));
    }
}
