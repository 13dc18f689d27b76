package io.minikafka.broker.tls;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.common.tls.KeyStoreFile;
import io.minikafka.common.tls.TlsRecords;
import io.minikafka.common.tls.TrustStore;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key and the certificate that all brokers of a cluster share. Who has them is a broker of the cluster. Immutable.
 *
 * <p>While a cluster {@linkplain ClusterKeyFiles#rotate changes its key}, the file has the certificates of several keys: all are trusted.
 */
public final class ClusterKey {
    /** What brokers want to speak when they connect to each other: {@code ALPN} of TLS. */
    public static final String PROTOCOL = "mini-kafka-broker";

    /** Always the same: the permissions of the file protect the key. */
    static final String PASSWORD = "mini-kafka";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterKey.class);
    private static final String TLS = "TLSv1.3";

    private final Path file;
    private final KeyStore.PrivateKeyEntry entry;
    private final Set<Certificate> admitted;
    private final KeyManager keys;
    private final TrustManager brokers;
    private final Optional<SslProvider> provider;
    private final ClientTls client;

    /**
     * Reads the file.
     *
     * @param provider who encrypts, as in {@link TlsConfig}
     * @throws ConfigException that names the file if it cannot be used
     */
    public ClusterKey(Path file, Optional<SslProvider> provider) {
        this.file = file;
        this.provider = provider;
        try {
            KeyStore store = TrustStore.keystore(file, "PKCS12", PASSWORD);
            entry = KeyStoreFile.read(file, "PKCS12", PASSWORD, "").get(0);
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, PASSWORD.toCharArray());
            keys = factory.getKeyManagers()[0];
            admitted = certificatesIn(store);
            brokers = new Brokers(admitted);
            client = ClientTls.of(SslContextBuilder.forClient()
                    .sslProvider(provider.orElse(null))
                    .keyManager(keys)
                    .trustManager(brokers)
                    .protocols(TLS)
                    .ciphers(TlsOffer.allOfTls13()) // Netty's defaults lack ChaCha20
                    .applicationProtocolConfig(new ApplicationProtocolConfig(
                            ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                            PROTOCOL))
                    .build());
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigException(
                    "the key of the cluster (cluster.keystore.location) cannot be used: " + e.getMessage(), e);
        }
    }

    private static Set<Certificate> certificatesIn(KeyStore store) throws GeneralSecurityException {
        Set<Certificate> all = new HashSet<>();
        for (String alias : Collections.list(store.aliases())) {
            all.add(store.getCertificate(alias));
        }
        return Set.copyOf(all);
    }

    /** Where {@code new-cluster-key} puts the certificate of a key. */
    public static Path certificateOf(Path file) {
        return file.resolveSibling(file.getFileName().toString().replaceAll("\\.[^.]*$", "") + ".pem");
    }

    Path file() {
        return file;
    }

    KeyStore.PrivateKeyEntry entry() {
        return entry;
    }

    X509Certificate certificate() {
        return (X509Certificate) entry.getCertificate();
    }

    /** The certificates of all keys that admit a broker, this one included. */
    Set<Certificate> admitted() {
        return admitted;
    }

    /** Logs what the operator has yet to do about this file. */
    public void logAdvice() {
        if (admitted.size() > 1) {
            LOG.warn(
                    "{} admits brokers with another key, too. That ends with step 3 of rotate-cluster-key; see docs/operate/cluster.md",
                    file);
        } else if (certificate().getKeyUsage() == null) {
            LOG.info(
                    "The certificate in {} has no key usage, so strict clients such as Python 3.13 refuse it with tls=auto."
                            + " rotate-cluster-key makes one that they accept",
                    file);
        }
    }

    /** Show this certificate to others. */
    public KeyManager keys() {
        return keys;
    }

    /** Trust only who shows it. */
    public TrustManager brokers() {
        return brokers;
    }

    /** For connections to other brokers. */
    public ClientTls client() {
        return client;
    }

    /**
     * Makes the first handler of each connection from another broker. Its handshake fails for anybody else.
     *
     * @param offer of the listener. If it has no suite of TLS 1.3, brokers may use any
     */
    public Function<Channel, SslHandler> handlers(TlsOffer offer, Handshakes handshakes) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forServer(keys)
                .sslProvider(provider.orElse(null))
                .trustManager(brokers)
                .clientAuth(ClientAuth.REQUIRE)
                .protocols(TLS);
        if (offer.needsJava()) {
            builder.sslProvider(SslProvider.JDK).ciphers(offer.suites());
        }
        SslContext server = builder.build();
        return channel -> TlsRecords.fill(server.newHandler(channel.alloc(), handshakes.of(channel)));
    }

    /** Neither the name of the host nor the age of the certificate matters: it is one that the operator has copied. */
    private static final class Brokers extends X509ExtendedTrustManager {
        private final Set<Certificate> certificates;

        Brokers(Set<Certificate> certificates) {
            this.certificates = Set.copyOf(certificates);
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            if (chain.length == 0 || !certificates.contains(chain[0])) {
                throw new CertificateException("this is no broker of the cluster, or it has another cluster.p12");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
