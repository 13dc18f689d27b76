package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.junit.jupiter.api.Test;

/** Kafka's own admin client adds and removes users, as {@code kafka-configs} does. */
final class KafkaUsersTest extends KafkaTestBase {
    private static final String PASSWORD = "correct horse battery";
    private static final ScramCredentialInfo SHA_256 = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    private static final ScramCredentialInfo SHA_512 = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("authentication", "required", "admin.password", PASSWORD);
    }

    private Admin as(String user, String mechanism, String password) {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers());
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        return Admin.create(settings);
    }

    @Test
    void usersComeAndGo() throws ExecutionException, InterruptedException {
        try (Admin admin = as("admin", "SCRAM-SHA-256", PASSWORD)) {
            admin.alterUserScramCredentials(List.of(
                            new UserScramCredentialUpsertion("ann", SHA_256, "her password"),
                            new UserScramCredentialUpsertion("ann", SHA_512, "her password")))
                    .all()
                    .get();

            assertThat(admin.describeUserScramCredentials().users().get()).containsExactlyInAnyOrder("admin", "ann");
            assertThat(admin.describeUserScramCredentials(List.of("ann"))
                            .description("ann")
                            .get()
                            .credentialInfos())
                    .containsExactlyInAnyOrder(SHA_256, SHA_512);
            try (Admin ann = as("ann", "SCRAM-SHA-512", "her password")) {
                assertThat(ann.describeCluster().clusterId().get()).isNotEmpty();
            }

            admin.alterUserScramCredentials(List.of(
                            new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_256),
                            new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_512)))
                    .all()
                    .get();

            assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("admin");
        }
        try (Admin ann = as("ann", "SCRAM-SHA-512", "her password")) {
            assertThatThrownBy(() -> ann.describeCluster().clusterId().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void noClientSeesASecretSetting() throws ExecutionException, InterruptedException {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = as("admin", "SCRAM-SHA-256", PASSWORD)) {
            ConfigEntry secret = admin.describeConfigs(List.of(broker))
                    .all()
                    .get()
                    .get(broker)
                    .get("admin.password");

            assertThat(secret.isSensitive()).isTrue();
            assertThat(secret.value()).isNull();
            assertThat(secret.type()).isEqualTo(ConfigEntry.ConfigType.PASSWORD);
        }
    }

    @Test
    void whatIsWrongIsSaidOfEachUser() {
        try (Admin admin = as("admin", "SCRAM-SHA-256", PASSWORD)) {
            var results = admin.alterUserScramCredentials(List.of(
                            new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_256),
                            new UserScramCredentialUpsertion(
                                    "eve", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 20_000), "x"),
                            new UserScramCredentialUpsertion("ann", SHA_256, "her password")))
                    .values();

            assertThatThrownBy(() -> results.get("bob").get()).hasCauseInstanceOf(ResourceNotFoundException.class);
            assertThatThrownBy(() -> results.get("eve").get())
                    .hasCauseInstanceOf(UnacceptableCredentialException.class);
            assertThat(results.get("ann")
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join())
                    .isNull();
        }
    }
}
