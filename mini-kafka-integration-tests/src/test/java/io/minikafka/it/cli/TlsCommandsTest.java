package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands to a broker that refuses connections without TLS. */
@Tag("quick")
final class TlsCommandsTest extends CliTestBase {
    @Test
    void theDoctorFindsNothingWrongWithTheRightSettings() throws Exception {
        try (Broker broker = TestBroker.start(folder.resolve("tls"), "offsets.topic.num.partitions=1", "tls=auto")) {
            Path settings = Files.writeString(
                    folder.resolve("client.properties"),
                    "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location="
                            + folder.resolve("tls/tls/broker.pem") + "\n");
            String address = "localhost:" + broker.address().getPort();

            Ran ran = run("doctor", "--command-config", settings.toString(), "--bootstrap-server", address);

            assertThat(ran.out())
                    .contains("ok    readiness     the broker is ready", "ok    certificate   ")
                    .doesNotContain("FAIL");
        }
    }
}
