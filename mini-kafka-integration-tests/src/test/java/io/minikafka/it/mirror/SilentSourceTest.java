package io.minikafka.it.mirror;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.it.Firewall;
import io.minikafka.it.SilentPort;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A mirror's source behind a faulty network. */
@Timeout(60)
final class SilentSourceTest {
    private static final String[] PATIENT = {"request.timeout.ms=3600000", "socket.connection.setup.timeout.ms=3600000"
    };

    private static Broker broker;
    private static Firewall firewall;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        firewall = new Firewall(() -> broker.address());
        broker = TestBroker.start(data, "advertised.host=127.0.0.1", "advertised.port=" + firewall.port());
    }

    @AfterAll
    static void stop() throws IOException {
        firewall.close();
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void aSilentBootstrapAddressIsNotWaitedFor(SilentPort.Kind kind) throws IOException {
        try (SilentPort silent = new SilentPort(kind);
                TestSource source = new TestSource(silent.address() + "," + firewall.address(), PATIENT)) {
            assertThat(source.begin(Source::metadata)).succeedsWithin(20, SECONDS);
        }
    }

    @Test
    @Tag("process")
    void aConnectionThatAFirewallHasForgottenIsReplaced() {
        try (TestSource source = new TestSource(firewall.address(), PATIENT)) {
            source.get(Source::metadata);

            firewall.forget();

            assertThat(source.begin(Source::metadata)).succeedsWithin(20, SECONDS);
        }
    }

    @Test
    void aResponseWhoseBytesKeepArrivingIsNotLate() {
        try (TestSource source = new TestSource(firewall.address(), "request.timeout.ms=700")) {
            source.get(Source::metadata);

            firewall.trickle(20);

            assertThat(source.begin(Source::metadata)).succeedsWithin(50, SECONDS);
        }
    }
}
