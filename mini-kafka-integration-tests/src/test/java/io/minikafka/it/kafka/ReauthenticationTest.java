package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** {@code connections.max.reauth.ms} (KIP-368). */
final class ReauthenticationTest extends KafkaTestBase {
    private static final String PASSWORD = "correct horse battery";
    private static final long LIMIT_MS = 2000;
    private static final MetadataRequest METADATA = new MetadataRequest.Builder(List.of(), false).build();

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of(
                "authentication",
                "required",
                "admin.password",
                PASSWORD,
                "connections.max.reauth.ms",
                Long.toString(LIMIT_MS));
    }

    private static void handshake(RawKafka client, int version) throws IOException {
        client.call(new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) version));
    }

    private static byte[] plain(String password) {
        return ("\0admin\0" + password).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the lifetime of the session. */
    private static long logIn(RawKafka client, String password) throws IOException {
        handshake(client, 1);
        SaslAuthenticateResponse answer = (SaslAuthenticateResponse) client.call(new SaslAuthenticateRequest(
                new SaslAuthenticateRequestData().setAuthBytes(plain(password)), (short) 2));
        assertThat(answer.error()).isEqualTo(Errors.NONE);
        return answer.sessionLifetimeMs();
    }

    @Test
    void aLateRequestClosesOnlyKafkasConnectionsThatHaveNotLoggedInAgain() throws IOException {
        try (RawClient rpc = new RawClient(broker().address());
                RawKafka renewed = new RawKafka(broker().address());
                RawKafka late = new RawKafka(broker().address());
                RawKafka old = new RawKafka(broker().address())) {
            rpc.call("authenticate", "{user:'admin',password:'" + PASSWORD + "'}")
                    .result();
            String token = rpc.call("createToken", "{user:'admin',lifetimeMs:3600000}")
                    .result()
                    .get("token")
                    .asText();
            assertThat(logIn(renewed, PASSWORD)).isEqualTo(LIMIT_MS);
            assertThat(logIn(late, token)).isEqualTo(LIMIT_MS);
            handshake(old, 0);
            old.send(ByteBuffer.wrap(plain(PASSWORD)));
            old.readFrame();
            long endNanos = System.nanoTime() + Duration.ofMillis(LIMIT_MS).toNanos();
            await().until(() -> System.nanoTime() - endNanos > 0);

            handshake(late, 1); // this alone is no login
            for (RawKafka overdue : List.of(late, old)) {
                overdue.send(List.of(METADATA));
                assertThat(overdue.isAtEnd()).isTrue();
            }
            logIn(renewed, PASSWORD);
            assertThat(renewed.call(METADATA).errorCounts()).isEmpty();
            assertThat(rpc.call("metadata", "{}").result().get("brokers")).hasSize(1);
        }
    }

    @Test
    void kafkasProducerLogsInAgain() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=admin password=\"" + PASSWORD
                        + "\";");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            await().atMost(Duration.ofSeconds(50)).until(() -> {
                producer.send(new ProducerRecord<>("orders", "one")).get();
                return producer.metrics().values().stream()
                        .anyMatch(metric -> metric.metricName().name().equals("successful-reauthentication-total")
                                && (Double) metric.metricValue() > 0);
            });
        }
    }
}
