package io.minikafka.broker.http;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.security.SaslConfig;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LoginsWithoutTlsTest {
    private static SaslConfig listenerWith(String... mechanisms) {
        return new SaslConfig(
                "OUT", List.of(mechanisms), Map.of(), Map.of(), Map.of(), Optional.empty(), Optional.empty());
    }

    @Test
    void anotherMachineLogsInOnlyAtAListenerThatNamesPlain() {
        EmbeddedChannel remote = new EmbeddedChannel();

        assertThatCode(() -> HttpLogins.requirePrivate(remote, listenerWith("PLAIN")))
                .doesNotThrowAnyException();
        for (SaslConfig other : List.of(listenerWith(), listenerWith("SCRAM-SHA-256", "OAUTHBEARER"))) {
            assertThatThrownBy(() -> HttpLogins.requirePrivate(remote, other)).hasMessageContaining("use https");
        }
        remote.finishAndReleaseAll();
    }
}
