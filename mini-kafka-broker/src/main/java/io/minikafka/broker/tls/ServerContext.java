package io.minikafka.broker.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/**
 * Netty's context for a listener, which has passed a trial handshake with at least one version of TLS.
 *
 * @param failures why other versions that the listener offers do not work
 */
record ServerContext(SslContext netty, List<String> failures) {
    /**
     * Prefers netty-tcnative, and takes Java for keys that it cannot serve, such as Ed25519.
     *
     * @throws SSLException if no handshake can succeed
     */
    static ServerContext of(TlsConfig config, KeyFiles.Identity own, Optional<X509TrustManager> trust)
            throws IOException {
        TlsOffer offer = config.offer();
        SslContextBuilder builder = SslContextBuilder.forServer(own.key(), own.certificates())
                .clientAuth(config.clientAuth())
                .protocols(offer.protocols())
                .ciphers(offer.suites());
        trust.ifPresent(builder::trustManager);
        boolean mayBeNative = !offer.needsJava() && config.provider().isEmpty() && OpenSsl.isAvailable();
        Optional<ServerContext> faster = mayBeNative ? ofOpenSsl(builder, offer, own) : Optional.empty();
        ServerContext context =
                faster.isPresent() ? faster.get() : tried(builder.sslProvider(SslProvider.JDK), offer, own);
        if (context.failures.size() == protocols(offer, own).size()) {
            throw new SSLException(String.join("; ", context.failures));
        }
        return context;
    }

    private static Optional<ServerContext> ofOpenSsl(SslContextBuilder builder, TlsOffer offer, KeyFiles.Identity own) {
        try {
            return Optional.of(tried(builder.sslProvider(SslProvider.OPENSSL), offer, own))
                    .filter(context -> context.failures.isEmpty());
        } catch (SSLException e) {
            return Optional.empty(); // Java can use the key, or says why not
        }
    }

    private static ServerContext tried(SslContextBuilder builder, TlsOffer offer, KeyFiles.Identity own)
            throws SSLException {
        SslContext netty = builder.build();
        List<String> failures = new ArrayList<>();
        for (String protocol : protocols(offer, own)) {
            TrialHandshake.failure(netty, offer, protocol)
                    .ifPresent(reason -> failures.add("a handshake of " + protocol + " fails with this "
                            + own.key().getAlgorithm() + " key (" + reason + ")"));
        }
        return new ServerContext(netty, List.copyOf(failures));
    }

    private static List<String> protocols(TlsOffer offer, KeyFiles.Identity own) {
        return offer.protocolsFor(own.key().getAlgorithm());
    }
}
