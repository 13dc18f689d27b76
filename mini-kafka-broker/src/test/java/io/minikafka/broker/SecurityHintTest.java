package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificate that the first line of a broker names. */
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
