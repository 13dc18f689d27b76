package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.testing.FreePorts;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestListenersTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    static final Map<String, String> SASL = Map.of(
            "listeners", "SASL_PLAINTEXT://localhost:0",
            "sasl.enabled.mechanisms", "PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_ann=\"secret\";");

    static Properties asAnn(Properties properties, String password) {
        properties.putAll(Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=\"ann\" password=\"" + password + "\";"));
        return properties;
    }

    @ParameterizedTest
    @CsvSource({"listeners, localhost", "advertised.listeners, 127.0.0.1"})
    void aFixedPortIsObeyed(String setting, String host) throws Exception {
        int port = FreePorts.choose(1).get(0);
        try (MiniKafka kafka = MiniKafka.start(Map.of(setting, "PLAINTEXT://localhost:" + port))) {
            send(kafka.properties());

            assertThat(kafka.bootstrapServers()).isEqualTo(host + ":" + port);
            assertThat(kafka.topic("orders").records()).hasSize(1);
        }
    }

    @Test
    void aListenerWithSaslAdmitsItsUsersAndKeepsItsPort() throws Exception {
        try (MiniKafka kafka = MiniKafka.start(SASL)) {
            Properties ann = asAnn(kafka.properties(), "secret");
            kafka.restart();

            send(ann);

            assertThatThrownBy(() -> send(asAnn(kafka.properties(), "guess")))
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
            assertThat(kafka.topic("orders").records()).hasSize(1);
        }
    }

    private static void send(Properties properties) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(properties)) {
            producer.send(new ProducerRecord<>("orders", "one coffee")).get();
        }
    }
}
