package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ssl.enabled.protocols} and {@code ssl.cipher.suites}. */
@Timeout(120)
@Tag("process")
@Tag("black-box")
final class TlsNarrowingTest {
    private static final String NEW_128 = "TLS_AES_128_GCM_SHA256";
    private static final String NEW_256 = "TLS_AES_256_GCM_SHA384";
    private static final String OLD_128 = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final String OLD_256 = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    private static final String WEAK = "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA";

    @TempDir
    Path folder;

    private final List<Integer> ports = FreePorts.choose(3);

    @Test
    void eachListenerOffersWhatItsSettingsLeave() throws Exception {
        try (Broker broker = TestBroker.start(data(), listeners().toArray(String[]::new))) {
            assertNarrowed(broker.address().getPort());
        }
    }

    @Test
    @Tag("java-only")
    void alsoWithBoringSsl() throws Exception {
        String[] options = listeners().stream()
                .flatMap(setting -> List.of("--set", setting).stream())
                .toArray(String[]::new);
        try (BrokerProcess broker = BrokerProcess.start(BrokerProcess.withNativeTls(), data(), options)) {
            assertThat(broker.err()).contains("with BoringSSL");
            assertNarrowed(broker.address().getPort());
        }
    }

    private Path data() {
        return folder.resolve("data");
    }

    private List<String> listeners() {
        return List.of(
                "listeners=A://127.0.0.1:0,B://127.0.0.1:%d,C://127.0.0.1:%d,D://127.0.0.1:%d"
                        .formatted(ports.toArray()),
                "listener.security.protocol.map=A:SSL,B:SSL,C:SSL,D:SSL",
                "inter.broker.listener.name=A",
                "tls=auto",
                "ssl.enabled.protocols=TLSv1.3",
                "listener.name.b.ssl.enabled.protocols=TLSv1.2,TLSv1.1",
                "listener.name.c.ssl.cipher.suites=" + NEW_256 + "," + OLD_256,
                "listener.name.d.ssl.enabled.protocols=",
                "listener.name.d.ssl.cipher.suites=" + OLD_256 + "," + WEAK);
    }

    private void assertNarrowed(int first) throws IOException, GeneralSecurityException {
        assertThat(accepted(first)).containsExactly(NEW_128, NEW_256);
        assertThat(accepted(ports.get(0))).containsExactly(OLD_128, OLD_256);
        assertThat(accepted(ports.get(1))).containsExactly(NEW_256);
        assertThat(accepted(ports.get(2))).containsExactly(OLD_256);
    }

    private List<String> accepted(int port) throws IOException, GeneralSecurityException {
        TrustStore trusted = new TrustStore(data().resolve("tls/broker.pem"), TrustStore.PEM, "");
        List<String> accepted = new ArrayList<>();
        for (String suite : List.of(NEW_128, NEW_256, OLD_128, OLD_256, WEAK)) {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trusted.trustManagers().getTrustManagers(), null);
            try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.setEnabledCipherSuites(new String[] {suite});
                socket.startHandshake();
                accepted.add(suite);
            } catch (SSLException refused) {
                assertThat(refused).hasMessageContaining("alert");
            }
        }
        return accepted;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TLSv1.1 | ''                                    | ssl.enabled.protocols is "TLSv1.1"; allowed: a list with at least one of TLSv1.3
            TLSv1.2 | TLS_RSA_WITH_AES_128_CBC_SHA          | ssl.cipher.suites is "TLS_RSA_WITH_AES_128_CBC_SHA"; allowed: a list
            TLSv1.2 | TLS_AES_128_GCM_SHA256                | but ssl.enabled.protocols is "TLSv1.2"; allowed with that: TLS_ECDHE
            TLSv1.2 | TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 | the key is an EC key, and ssl.cipher.suites leaves only suites for other keys
            """)
    void anEmptyResultStopsTheStart(String protocols, String suites, String message) {
        assertThatThrownBy(() -> TestBroker.start(
                                data(), "tls=auto", "ssl.enabled.protocols=" + protocols, "ssl.cipher.suites=" + suites)
                        .close())
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auto | never offers: TLSv1.1
            off  | ssl.enabled.protocols has no effect, because tls is off
            """)
    void whatHasNoEffectGetsAWarning(String tls, String warning) {
        BrokerConfig config =
                BrokerConfig.of(Map.of("broker.id", "1", "tls", tls, "ssl.enabled.protocols", "tlsv1.2,TLSv1.1"));

        assertThat(config.listeners().warnings()).singleElement().asString().endsWith(warning);
    }
}
