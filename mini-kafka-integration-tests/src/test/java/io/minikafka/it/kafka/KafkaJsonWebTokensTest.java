package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.it.compatibility.IdentityProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's client logs in with a token of an identity provider (OAUTHBEARER). */
final class KafkaJsonWebTokensTest extends KafkaTestBase {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    @TempDir
    Path provider;

    private IdentityProvider identities;

    @Override
    protected Map<String, String> brokerSettings() {
        try {
            identities = new IdentityProvider(provider);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> settings = new HashMap<>(Map.of("authentication", "required"));
        identities
                .brokerSettings()
                .forEach(setting -> settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]));
        return settings;
    }

    private Admin client(String audience) throws IOException {
        Path file = provider.resolve(audience + ".jwt");
        Files.writeString(file, identities.tokenOf("ann", audience));
        String url = file.toUri().toString();
        System.setProperty(ALLOWED_URLS, url);

        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers());
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "OAUTHBEARER");
        settings.put("sasl.oauthbearer.token.endpoint.url", url);
        settings.put(
                "sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");
        settings.put(
                "sasl.jaas.config", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
        return Admin.create(settings);
    }

    @Test
    void aTokenForThisBrokerIsALogin() throws IOException, ExecutionException, InterruptedException {
        try (Admin ann = client("mini-kafka")) {
            assertThat(ann.describeCluster().nodes().get()).hasSize(1);
        } finally {
            System.clearProperty(ALLOWED_URLS);
        }
    }

    @Test
    void aTokenForAnotherServiceIsNone() throws IOException {
        try (Admin ann = client("shop")) {
            assertThatThrownBy(() -> ann.describeCluster().nodes().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("the token does not count here");
        } finally {
            System.clearProperty(ALLOWED_URLS);
        }
    }
}
