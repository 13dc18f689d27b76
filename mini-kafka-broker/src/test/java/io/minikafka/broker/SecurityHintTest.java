package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.start.SecurityStart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificate and the password that the first line of a broker names. */
final class SecurityHintTest {
    @TempDir
    Path folder;

    private String hint(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(
                Map.of("broker.id", "1", "data.dir", folder.resolve("data").toString(), "tls", "auto"));
        settings.putAll(more);
        return SecurityStart.hint(BrokerConfig.of(settings));
    }

    @Test
    void aSingleBrokerHasItsOwn() {
        assertThat(hint(Map.of())).isEqualTo("; TLS certificate " + folder.resolve("data/tls/broker.pem"));
        assertThat(hint(Map.of("cluster.keystore.location", "cluster.p12"))).isEqualTo(hint(Map.of()));
    }

    @Test
    void bothPasswordsAreNamedIfAListenerHasItsOwnAdmin() throws IOException {
        Path file =
                Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("admin-password"));
        String line = "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"secret\";";
        Map<String, String> settings = new HashMap<>(Map.of(
                "broker.id", "1",
                "data.dir", folder.resolve("data").toString(),
                "listeners", "A://127.0.0.1:1,B://127.0.0.1:2,OPEN://127.0.0.1:3",
                "listener.security.protocol.map", "A:SASL_PLAINTEXT,B:SASL_PLAINTEXT,OPEN:PLAINTEXT",
                "inter.broker.listener.name", "A",
                "listener.name.a.plain.sasl.jaas.config", line.formatted("ann")));
        assertThat(SecurityStart.hint(BrokerConfig.of(settings))).isEqualTo("; user admin, password in " + file);

        settings.put("listener.name.a.plain.sasl.jaas.config", line.formatted("admin"));
        assertThat(SecurityStart.hint(BrokerConfig.of(settings)))
                .isEqualTo("; user admin has a password in the configuration of listener A,"
                        + " and, unless it was changed or removed, another one for SCRAM and other listeners in "
                        + file);

        settings.put("listener.name.b.user.admin", "secret");
        assertThat(SecurityStart.hint(BrokerConfig.of(settings))).endsWith(file.toString());

        Files.delete(file);
        assertThat(SecurityStart.hint(BrokerConfig.of(settings)))
                .isEqualTo("; user admin has a password in the configuration of listeners A, B");
    }

    @Test
    void allBrokersOfAClusterHaveTheSame() throws IOException {
        Map<String, String> cluster = Map.of(
                "cluster.brokers",
                "127.0.0.1:1",
                "cluster.keystore.location",
                folder.resolve("cluster.p12").toString());

        assertThat(hint(cluster)).isEqualTo("; TLS certificate cluster.pem, made with cluster.p12");
        Path certificate = Files.createFile(folder.resolve("cluster.pem"));
        assertThat(hint(cluster)).isEqualTo("; TLS certificate " + certificate);
    }
}
