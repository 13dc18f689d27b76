package io.minikafka.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.config.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CredentialsTest {
    private static boolean allowsReadablePassword(String protocol) {
        Map<String, String> given = Map.of(
                "bootstrap.servers",
                "localhost:9092",
                "user",
                "ann",
                "password",
                "secret",
                "sasl.mechanism",
                "PLAIN",
                "security.protocol",
                protocol);
        return Credentials.of(Settings.parse(ClientConfig.KEYS, given)).orElseThrow().allowsReadablePassword;
    }

    @Test
    void plainSendsThePasswordWithoutTlsOnlyIfTheProtocolSaysSo() {
        assertThat(allowsReadablePassword("SASL_PLAINTEXT")).isTrue();
        assertThat(allowsReadablePassword("PLAINTEXT")).isFalse();
    }
}
