package io.minikafka.common.tls;

import static io.minikafka.common.tls.PemKeyTest.certificate;
import static io.minikafka.common.tls.PemKeyTest.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Settings;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client whose key and certificates are PEM text, and a server that requires its certificate. */
final class ClientHandshakeTest {
    private static final String OLD_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";

    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void useInlinePem() throws Exception {
        settings.put("security.protocol", "SSL");
        settings.put("ssl.endpoint.identification.algorithm", "");
        settings.put("ssl.truststore.certificates", Files.readString(file("ec.pem")));
        settings.put("ssl.keystore.certificate.chain", Files.readString(file("ec.pem")));
        settings.put("ssl.keystore.key", Files.readString(file("ec-aes256.key")));
        settings.put("ssl.key.password", "secret");
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.enabled.protocols, '', TLSv1.3",
        "ssl.enabled.protocols, 'TLSv1.2,TLSv1.1', TLSv1.2",
        "ssl.enabled.protocols, TLSv1.1, TLSv1.3",
        "ssl.cipher.suites, TLS_CHACHA20_POLY1305_SHA256, TLSv1.3 TLS_CHACHA20_POLY1305_SHA256",
        "ssl.cipher.suites, " + OLD_SUITE + ", TLSv1.2 " + OLD_SUITE,
        "ssl.provider, SunJSSE, TLSv1.3",
        "ssl.secure.random.implementation, DRBG, TLSv1.3",
        "ssl.keymanager.algorithm, PKIX, TLSv1.3",
        "ssl.trustmanager.algorithm, SunX509, TLSv1.3",
        "ssl.engine.factory.class, org.apache.kafka.common.security.ssl.DefaultSslEngineFactory, TLSv1.3"
    })
    void theHandshakeFollowsTheSettings(String name, String value, String agreed) throws Exception {
        settings.put(name, value);

        assertThat(handshake("TLSv1.3", "TLSv1.2")).startsWith(agreed);
    }

    @Test
    void aClientThatIsRestrictedToTls13DoesNotConnectWithTls12() {
        settings.put("ssl.enabled.protocols", "TLSv1.3");

        assertThatThrownBy(() -> handshake("TLSv1.2")).hasCauseInstanceOf(SSLException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SunJSSE"})
    void theServerMustBeTrustedAndHaveItsHostsName(String provider) throws Exception {
        settings.put("ssl.provider", provider);
        settings.remove("ssl.endpoint.identification.algorithm");
        assertThatThrownBy(() -> handshake("TLSv1.3")).hasStackTraceContaining("broker.invalid");

        settings.put("ssl.truststore.certificates", Files.readString(file("rsa.pem")));
        assertThatThrownBy(() -> handshake("TLSv1.3")).hasStackTraceContaining("PKIX path");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.enabled.protocols",
                "ssl.cipher.suites",
                "ssl.provider",
                "ssl.secure.random.implementation",
                "ssl.keymanager.algorithm",
                "ssl.trustmanager.algorithm",
                "ssl.engine.factory.class",
                "security.providers"
            })
    void whatCannotBeObeyedIsRefusedOnlyWithTls(String name) {
        settings.put(name, "other");
        assertThatThrownBy(() -> ClientTls.of(parsed()))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(name + " is \"other\"; allowed: ");

        settings.remove("security.protocol");
        assertThat(ClientTls.of(parsed())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.truststore.certificates",
                "ssl.keystore.certificate.chain",
                "ssl.keystore.key",
                "ssl.key.password"
            })
    void aWrongSecretIsNamedButNotShown(String name) {
        settings.put(name, "c2VjcmV0");

        assertThatThrownBy(() -> ClientTls.of(parsed()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(name)
                .hasMessageNotContaining("c2VjcmV0");
    }

    @Test
    void aFileComesBeforePemText() throws Exception {
        settings.put("ssl.truststore.certificates", Files.readString(file("rsa.pem")));
        settings.put("ssl.truststore.location", file("ec.pem").toString());

        assertThat(handshake("TLSv1.3")).startsWith("TLSv1.3");
    }

    @Test
    void javasOwnSocketsAreRestrictedToo() throws Exception {
        settings.putAll(Map.of("ssl.enabled.protocols", "TLSv1.2", "ssl.cipher.suites", OLD_SUITE));
        RestrictedSockets sockets =
                new RestrictedSockets(ClientTls.javaContext(parsed()).orElseThrow(), parsed());

        try (SSLSocket socket = (SSLSocket) sockets.createSocket()) {
            assertThat(socket.getEnabledProtocols()).containsExactly("TLSv1.2");
            assertThat(socket.getEnabledCipherSuites()).containsExactly(OLD_SUITE);
        }
    }

    private Settings parsed() {
        return Settings.parse(ClientTls.KEYS, settings);
    }

    /** Returns the version and the suite that both have agreed on. */
    private String handshake(String... serverVersions) throws Exception {
        X509Certificate certificate = (X509Certificate) certificate("ec");
        EmbeddedChannel client = new EmbeddedChannel();
        SslHandler accepting = SslContextBuilder.forServer(
                        PemKeyTest.key(file("ec-sec1.key"), "", certificate), certificate)
                .trustManager(certificate)
                .clientAuth(ClientAuth.REQUIRE)
                .protocols(serverVersions)
                .build()
                .newHandler(client.alloc());
        accepting.engine().setEnabledCipherSuites(accepting.engine().getSupportedCipherSuites());
        accepting.setHandshakeTimeoutMillis(0);
        EmbeddedChannel server = new EmbeddedChannel(accepting);
        try {
            InetSocketAddress address = InetSocketAddress.createUnresolved("broker.invalid", 1);
            client.pipeline().addLast(ClientTls.of(parsed()).orElseThrow().handler(client, address, Duration.ZERO));
            while (!client.outboundMessages().isEmpty()) {
                deliver(client, server);
                deliver(server, client);
            }
            assertThat(accepting.handshakeFuture().isSuccess()).isTrue();
            SSLSession session = accepting.engine().getSession();
            return session.getProtocol() + " " + session.getCipherSuite();
        } finally {
            client.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        while (!from.outboundMessages().isEmpty()) {
            to.writeInbound(from.outboundMessages().remove());
        }
    }
}
