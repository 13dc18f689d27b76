package io.minikafka.common.tls;

import io.minikafka.common.config.Settings;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.CipherSuiteFilter;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Netty's context for a client's connections, with the keys in it. A client without TLS does not load this class. Immutable. */
final class ClientContext {
    /** A broker may allow only these, and Netty's defaults lack them. */
    private static final List<String> CHACHA20 = List.of(
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private static final CipherSuiteFilter DEFAULT_SUITES = ClientContext::defaultSuites;

    final SslContext netty;
    final List<OwnKey> keys;
    final boolean isAmongBrokers;

    private ClientContext(SslContext netty, List<OwnKey> keys, boolean isAmongBrokers) {
        this.netty = netty;
        this.keys = keys;
        this.isAmongBrokers = isAmongBrokers;
    }

    static ClientContext amongBrokers(SslContext netty) {
        return new ClientContext(netty, List.of(), true);
    }

    /** For settings with {@link ClientTls#INLINE_KEYS}. */
    static ClientContext ofInline(Settings settings) throws IOException, GeneralSecurityException {
        SslContextBuilder builder = builder().protocols(TlsAlgorithms.VERSIONS);
        String trusted = settings.get(ClientTls.TRUSTED).value();
        if (!trusted.isEmpty()) {
            builder.trustManager(
                    TrustStore.inline(ClientTls.TRUSTED.name(), trusted).trustManagers());
        }
        List<OwnKey> keys = ClientStores.inlineKeys(settings);
        if (!keys.isEmpty()) {
            builder.keyManager(
                    ClientStores.with(keys, KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm())));
        }
        return new ClientContext(builder.build(), keys, false);
    }

    static ClientContext of(TlsAlgorithms algorithms, ClientStores stores, List<OwnKey> keys, TrustManagerFactory trust)
            throws IOException, GeneralSecurityException {
        Optional<KeyManagerFactory> managers = stores.keyManagers(keys);
        if (!algorithms.needsJava()) {
            SslContextBuilder builder = builder().trustManager(trust).protocols(algorithms.protocols());
            managers.ifPresent(builder::keyManager);
            return new ClientContext(builder.build(), keys, false);
        }
        SSLContext java = algorithms.context(managers, trust);
        Optional<List<String>> suites = algorithms.suites(java).map(Arrays::asList);
        SslContext netty = new JdkSslContext(
                java,
                /* isClient= */ true,
                suites.orElse(null),
                suites.isPresent() ? IdentityCipherSuiteFilter.INSTANCE : DEFAULT_SUITES,
                ApplicationProtocolConfig.DISABLED,
                ClientAuth.NONE,
                algorithms.protocols(),
                /* startTls= */ false);
        return new ClientContext(netty, keys, false);
    }

    private static SslContextBuilder builder() {
        return SslContextBuilder.forClient().ciphers(null, DEFAULT_SUITES);
    }

    private static String[] defaultSuites(Iterable<String> named, List<String> defaults, Set<String> supported) {
        return Stream.concat(defaults.stream(), CHACHA20.stream().filter(supported::contains))
                .distinct()
                .toArray(String[]::new);
    }
}
