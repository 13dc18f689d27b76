package io.minikafka.common.tls;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How a client encrypts its connections, and which brokers it trusts. New connections use renewed files. Any thread may use it. */
public final class ClientTls {
    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);
    private static final String PLAINTEXT = "PLAINTEXT";
    private static final String SSL = "SSL";
    private static final String SASL = "SASL_";

    public static final Key<String> SECURITY_PROTOCOL = new Key<>(
            "security.protocol",
            PLAINTEXT,
            Parser.oneOfInAnyCase(PLAINTEXT, SSL, SASL + PLAINTEXT, SASL + SSL),
            "SSL and SASL_SSL connect with TLS, and the two SASL values require credentials. If credentials"
                    + " are set, the client authenticates regardless of this setting");
    public static final Key<String> TRUSTSTORE = new Key<>(
            "ssl.truststore.location",
            "",
            Parser.text(),
            "Truststore file with the certificates of the brokers or of their CA. If unset, the client uses Java's default truststore");
    public static final Key<String> TRUSTSTORE_TYPE = new Key<>(
            "ssl.truststore.type",
            TrustStore.PEM,
            Parser.word(),
            "Type of the truststore. PEM, PKCS12 and JKS are detected automatically, so set this only for other types");
    public static final Key<Secret> TRUSTSTORE_PASSWORD = new Key<>(
            "ssl.truststore.password", "", Parser.secret(), "Password of the truststore; not needed for PEM or JKS");
    public static final Key<String> KEYSTORE = new Key<>(
            "ssl.keystore.location",
            "",
            Parser.text(),
            "Keystore file with the client's certificate and key, for brokers that use mutual TLS");
    public static final Key<String> KEYSTORE_TYPE = new Key<>(
            "ssl.keystore.type",
            "PKCS12",
            Parser.word(),
            "Type of the keystore. PEM, PKCS12 and JKS are detected automatically, so set this only for other types");
    public static final Key<Secret> KEYSTORE_PASSWORD =
            new Key<>("ssl.keystore.password", "", Parser.secret(), "Password of the keystore; not needed for PEM");
    public static final Key<Secret> KEY_PASSWORD = new Key<>(
            "ssl.key.password",
            "",
            Parser.secret(),
            "Password of the private key. It is needed for an encrypted PEM key, or if it differs from the keystore password");
    public static final Key<String> IDENTIFICATION = new Key<>(
            "ssl.endpoint.identification.algorithm",
            "https",
            Parser.text(),
            "With https, the client verifies that the certificate matches the broker's host name. An empty value disables this check");

    static final Key<Secret> TRUSTED = new Key<>(
            "ssl.truststore.certificates",
            "",
            Parser.secret(),
            "Trusted certificates as PEM text, in place of a truststore file");
    static final Key<Secret> KEY = new Key<>(
            "ssl.keystore.key",
            "",
            Parser.secret(),
            "The client's private key as PEM text, in place of a keystore file");
    static final Key<Secret> CHAIN = new Key<>(
            "ssl.keystore.certificate.chain", "", Parser.secret(), "The certificates of ssl.keystore.key as PEM text");

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = Settings.keysOf(
            List.of(
                    SECURITY_PROTOCOL,
                    TRUSTSTORE,
                    TRUSTSTORE_TYPE,
                    TRUSTSTORE_PASSWORD,
                    TRUSTED,
                    KEYSTORE,
                    KEYSTORE_TYPE,
                    KEYSTORE_PASSWORD,
                    KEY,
                    CHAIN,
                    KEY_PASSWORD,
                    IDENTIFICATION),
            TlsAlgorithms.KEYS);

    /** For {@link #ofInline}. */
    public static final List<Key<?>> INLINE_KEYS =
            List.of(SECURITY_PROTOCOL, TRUSTED, KEY, CHAIN, KEY_PASSWORD, IDENTIFICATION);

    private final Supplier<ClientContext> current; // looks for renewed files
    private final Supplier<ClientContext> last;
    private final String identification;

    private ClientTls(Supplier<ClientContext> current, Supplier<ClientContext> last, String identification) {
        this.current = current;
        this.last = last;
        this.identification = identification;
    }

    /** For connections whose {@code context} alone decides whom to trust, whatever his host is called. No refusal is final. */
    public static ClientTls of(SslContext context) {
        ClientContext fixed = ClientContext.amongBrokers(context);
        return new ClientTls(() -> fixed, () -> fixed, "");
    }

    /**
     * Reads the files that the settings name.
     *
     * @return empty for connections without TLS
     * @throws ConfigException that names a file or setting which cannot be used
     */
    public static Optional<ClientTls> of(Settings settings) {
        if (settings.get(SECURITY_PROTOCOL).endsWith(PLAINTEXT)) {
            Stream.concat(Stream.of(TRUSTED, KEY, CHAIN), TlsAlgorithms.KEYS.stream())
                    .filter(settings::isGiven)
                    .forEach(key -> LOG.warn("{} is ignored, because security.protocol does not turn TLS on", key));
            return Optional.empty();
        }
        try {
            RenewedContext renewed = RenewedContext.of(settings);
            return Optional.of(new ClientTls(renewed::current, renewed::last, settings.get(IDENTIFICATION)));
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigException("TLS cannot be used: " + e.getMessage(), e);
        }
    }

    /** The same for settings that contain keys and certificates, and name no file. */
    public static Optional<ClientTls> ofInline(Settings settings) {
        boolean trusts = !settings.get(TRUSTED).value().isEmpty();
        boolean hasKey = !(settings.get(KEY).value() + settings.get(CHAIN).value()).isEmpty();
        if (settings.get(SECURITY_PROTOCOL).endsWith(PLAINTEXT)) {
            if (trusts || hasKey) {
                throw new ConfigException("there are certificates, but security.protocol is "
                        + settings.get(SECURITY_PROTOCOL) + "; set it to SSL or SASL_SSL, or remove them");
            }
            return Optional.empty();
        }
        try {
            ClientContext fixed = ClientContext.ofInline(settings);
            return Optional.of(new ClientTls(() -> fixed, () -> fixed, settings.get(IDENTIFICATION)));
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigException("TLS cannot be used: " + e.getMessage(), e);
        }
    }

    /** Whether the protocol begins with a login. */
    public static boolean needsLogin(Settings settings) {
        return settings.get(SECURITY_PROTOCOL).startsWith(SASL);
    }

    /** The first handler of a connection to {@code broker}. It looks for renewed files. */
    public SslHandler handler(Channel channel, InetSocketAddress broker, Duration handshakeTimeout) {
        SslHandler handler = TlsRecords.fill(
                current.get().netty.newHandler(channel.alloc(), broker.getHostString(), broker.getPort()));
        handler.setHandshakeTimeoutMillis(handshakeTimeout.toMillis());
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(identification);
        handler.engine().setSSLParameters(parameters);
        return handler;
    }

    /**
     * The error for a connection that has failed because one side does not accept the other. Empty if another attempt may succeed. With
     * TLS 1.3, the broker's refusal comes after the handshake.
     */
    public Optional<BrokerException> refusal(InetSocketAddress broker, Throwable failure) {
        if (!TlsRefusal.isOne(failure) || last.get().isAmongBrokers) {
            return Optional.empty();
        }
        String reason = refusedBecause(failure)
                .map(cause -> "the broker refuses the TLS handshake " + cause)
                .orElseGet(() -> TlsRefusal.untrusted(failure));
        return Optional.of(new BrokerException(
                ErrorCode.SASL_AUTHENTICATION_FAILED,
                "no connection to " + broker.getHostString() + ":" + broker.getPort() + ": " + reason,
                failure));
    }

    /** Why the server has refused this client: its alert in parentheses, and the cause. Empty if it has not. */
    public Optional<String> refusedBecause(Throwable failure) {
        return TlsRefusal.alert(failure).map(alert -> TlsRefusal.explain(alert, last.get().keys));
    }

    /** For connections of Java's own, such as those with HTTPS, through {@link RestrictedSockets}. Empty without TLS. */
    public static Optional<SSLContext> javaContext(Settings settings) throws IOException, GeneralSecurityException {
        if (of(settings).isEmpty()) {
            return Optional.empty();
        }
        TlsAlgorithms algorithms = new TlsAlgorithms(settings);
        ClientStores stores = new ClientStores(settings, algorithms);
        return Optional.of(algorithms.context(stores.keyManagers(stores.keys()), stores.trustManagers()));
    }
}
