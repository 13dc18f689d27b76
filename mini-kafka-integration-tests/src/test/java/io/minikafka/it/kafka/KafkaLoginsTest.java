package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaLoginsTest extends KafkaTestBase {
    private static final String PASSWORD = "correct horse battery";

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("authentication", "required", "admin.password", PASSWORD);
    }

    private Properties client(String mechanism, String password) {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers());
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism);
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=\"admin\" password=\"" + password
                        + "\";");
        return settings;
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void clientsLogIn(String mechanism) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client(mechanism, PASSWORD), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).get();
        }
        try (Admin admin = Admin.create(client(mechanism, PASSWORD))) {
            assertThat(admin.listTopics().names().get()).contains("orders");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aWrongPasswordIsNamed(String mechanism) {
        try (Admin admin = Admin.create(client(mechanism, "wrong"))) {
            assertThatThrownBy(() -> admin.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("there is no such user, or the password is wrong");
        }
    }

    @Test
    void anUnknownMechanismIsAnsweredWithThoseThatThereAre() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            SaslHandshakeResponse answer = handshake(client, "GSSAPI", 1);

            assertThat(answer.error()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM);
            assertThat(answer.enabledMechanisms()).containsExactly("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN");
            assertThat(client.isAtEnd()).isTrue();
        }
    }

    private static SaslHandshakeResponse handshake(RawKafka client, String mechanism, int version) throws IOException {
        return (SaslHandshakeResponse) client.call(
                new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(mechanism), (short) version));
    }

    private static SaslAuthenticateResponse authenticate(RawKafka client, byte[] token) throws IOException {
        return (SaslAuthenticateResponse) client.call(
                new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(token), (short) 2));
    }

    private static void assertServes(RawKafka client) throws IOException {
        MetadataResponse answer = (MetadataResponse) client.call(new MetadataRequest.Builder(List.of(), false).build());
        assertThat(answer.brokers()).hasSize(1);
    }

    private static byte[] plain(String password) {
        return ("\0admin\0" + password).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void beforeTheLoginOnlyVersionsAreTold() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            assertThat(client.call(new ApiVersionsRequest.Builder().build()).errorCounts())
                    .containsOnlyKeys(Errors.NONE);
            client.send(List.of(new MetadataRequest.Builder(List.of("orders"), false).build()));
            assertThat(client.isAtEnd()).isTrue();
        }
    }

    /** As kafka-python does it. */
    @Test
    void afterTheOldHandshakeTokensHaveNoHead() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            assertThat(handshake(client, "PLAIN", 0).error()).isEqualTo(Errors.NONE);
            client.send(ByteBuffer.wrap(plain(PASSWORD)));
            assertThat(client.readFrame().remaining()).isZero();

            assertServes(client);
        }
        try (RawKafka client = new RawKafka(broker().address())) {
            handshake(client, "PLAIN", 0);
            client.send(ByteBuffer.wrap(plain("wrong")));
            assertThat(client.isAtEnd()).isTrue();
        }
    }

    @Test
    void aFailedLoginIsAnsweredAndThenTheConnectionEnds() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            handshake(client, "PLAIN", 1);

            assertThat(authenticate(client, plain("wrong")).error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
            assertThat(client.isAtEnd()).isTrue();
        }
    }

    @Test
    void requestsThatComeWithTheTokenWaitForTheLogin() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            var answers = client.call(List.of(
                    new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1),
                    new SaslAuthenticateRequest(
                            new SaslAuthenticateRequestData().setAuthBytes(plain(PASSWORD)), (short) 2),
                    new MetadataRequest.Builder(List.of(), false).build()));

            assertThat(((MetadataResponse) answers.get(2)).brokers()).hasSize(1);
        }
    }

    /** KIP-368: clients log in again before their time is over, on the same connection. */
    @Test
    void aTokenIsALoginForItsLifetimeAndCanBeReplaced() throws IOException {
        String token;
        try (RawClient admin = new RawClient(broker().address())) {
            admin.call("authenticate", "{user:'admin',password:'" + PASSWORD + "'}")
                    .result();
            admin.call("createUser", "{name:'ann',password:'another password'}").result();
            token = admin.call("createToken", "{user:'admin',lifetimeMs:3000}")
                    .result()
                    .get("token")
                    .asText();
        }
        try (RawKafka client = new RawKafka(broker().address());
                RawKafka other = new RawKafka(broker().address())) {
            handshake(client, "PLAIN", 1);
            handshake(other, "PLAIN", 1);
            assertThat(authenticate(client, plain(token)).sessionLifetimeMs()).isBetween(1L, 3000L);
            authenticate(other, plain(token));

            handshake(client, "PLAIN", 1);
            assertThat(authenticate(client, plain(PASSWORD)).sessionLifetimeMs())
                    .isZero();

            assertThat(other.isAtEnd()).as("its time is over").isTrue();
            assertServes(client);
            handshake(client, "PLAIN", 1);
            assertThat(authenticate(client, "\0ann\0another password".getBytes(StandardCharsets.UTF_8))
                            .errorMessage())
                    .contains("this connection belongs to User:admin");
        }
    }

    /** A stranger gets little memory. */
    @Test
    void beforeTheLoginRequestsAreShort() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            handshake(client, "PLAIN", 1);
            client.send(ByteBuffer.allocate(64 * 1024 + 1));
            assertThat(client.isAtEnd()).isTrue();
        }
        try (RawKafka client = new RawKafka(broker().address())) {
            handshake(client, "PLAIN", 1);
            authenticate(client, plain(PASSWORD));
            List<String> topics = IntStream.range(0, 10_000)
                    .mapToObj(number -> "topic-" + number)
                    .toList();
            assertThat(client.call(new MetadataRequest.Builder(topics, false).build())
                            .errorCounts())
                    .containsKey(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }
}
