package io.minikafka.broker.tls;

import io.minikafka.broker.security.PrincipalMapping;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.TrustStore;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether and how the port speaks TLS.
 *
 * @param isRequired whether connections without TLS are refused
 * @param provider who encrypts; empty for netty-tcnative if it is on the class path, and otherwise Java
 * @param own present with {@link Mode#ON}
 * @param trusted may sign the certificates of clients
 * @param clientNames which users they are
 * @param clusterKey the file by which the brokers of a cluster know each other
 */
public record TlsConfig(
        Mode mode,
        boolean isRequired,
        Optional<SslProvider> provider,
        TlsOffer offer,
        Optional<KeyFiles> own,
        ClientAuth clientAuth,
        Optional<TrustStore> trusted,
        PrincipalMapping clientNames,
        Optional<Path> clusterKey) {
    /** Where the certificate comes from. */
    public enum Mode {
        OFF,
        /** The broker makes one. */
        AUTO,
        ON
    }

    private static final String TYPE_MEANING =
            "File format of the store. PEM, PKCS12 and JKS are detected automatically, so set this only for other types";

    private static final Key<String> MODE = new Key<>(
            "tls",
            "off",
            Parser.oneOf("off", "auto", "on"),
            "Whether clients can connect with TLS. The value on requires a certificate in the ssl.* settings, and auto"
                    + " generates one in the data directory");
    private static final Key<Boolean> REQUIRED = new Key<>(
            "tls.required", "true", Parser.bool(), "Whether plaintext connections are rejected when TLS is enabled");
    private static final Key<String> PROVIDER = new Key<>(
            "ssl.provider",
            "auto",
            Parser.oneOf("auto", "jdk"),
            "TLS implementation. The value jdk selects Java's own, and auto prefers netty-tcnative if it is on the class path");
    private static final Key<String> CERTIFICATE = new Key<>(
            "ssl.certificate.location",
            "",
            Parser.text(),
            "PEM file with the broker's certificate chain. The broker reloads the file when it changes");
    private static final Key<String> KEY = new Key<>(
            "ssl.key.location",
            "",
            Parser.text(),
            "PEM file with the private key for ssl.certificate.location, in PKCS#8, PKCS#1 or SEC1 format");
    private static final Key<Secret> KEY_PASSWORD = new Key<>(
            "ssl.key.password",
            "",
            Parser.secret(),
            "Password of the private key. It is needed for an encrypted PEM key, or if it differs from the keystore password");
    private static final Key<String> KEYSTORE = new Key<>(
            "ssl.keystore.location",
            "",
            Parser.text(),
            "Keystore file with the broker's certificate chain and private key, as an alternative to"
                    + " ssl.certificate.location and ssl.key.location");
    private static final Key<String> KEYSTORE_TYPE =
            new Key<>("ssl.keystore.type", "PKCS12", Parser.word(), TYPE_MEANING);
    private static final Key<Secret> KEYSTORE_PASSWORD =
            new Key<>("ssl.keystore.password", "", Parser.secret(), "Password of the keystore; not needed for PEM");
    static final Key<Secret> KEY_TEXT =
            new Key<>("ssl.keystore.key", "", Parser.secret(), "The private key as PEM text, in place of a file");
    static final Key<Secret> CHAIN_TEXT = new Key<>(
            "ssl.keystore.certificate.chain",
            "",
            Parser.secret(),
            "The certificate chain for ssl.keystore.key, as PEM text");
    private static final Key<String> CLIENT_AUTH = new Key<>(
            "ssl.client.auth",
            "none",
            Parser.oneOf("none", "requested", "required"),
            "Whether the broker asks clients for a certificate (mutual TLS), which it verifies against ssl.truststore.location");
    private static final Key<String> TRUSTSTORE = new Key<>(
            "ssl.truststore.location",
            "",
            Parser.text(),
            "Truststore file with the CA certificates used to verify client certificates");
    private static final Key<String> TRUSTSTORE_TYPE =
            new Key<>("ssl.truststore.type", "PEM", Parser.word(), TYPE_MEANING);
    private static final Key<Secret> TRUSTSTORE_PASSWORD = new Key<>(
            "ssl.truststore.password", "", Parser.secret(), "Password of the truststore; not needed for PEM or JKS");
    private static final Key<Secret> TRUSTED_TEXT = new Key<>(
            "ssl.truststore.certificates",
            "",
            Parser.secret(),
            "The trusted certificates as PEM text, as an alternative to ssl.truststore.location");

    private static final Key<PrincipalMapping> CLIENT_NAMES = new Key<>(
            "ssl.principal.mapping.rules",
            "DEFAULT",
            new Parser<>(
                    "Apache Kafka's rules, RULE:PATTERN/REPLACEMENT/, with L or U at the end, or DEFAULT; URI: or DNS: in place of RULE: maps an alternative name",
                    PrincipalMapping::parse),
            "Rules that map a client certificate to a user name; DEFAULT uses the full distinguished name. A client"
                    + " with a certificate needs no other authentication");

    private static final Key<String> CLUSTER_KEY = new Key<>(
            "cluster.keystore.location",
            "",
            Parser.text(),
            "File with the shared key that the brokers of a cluster with TLS use to authenticate each other. Create it"
                    + " with: mini-kafka broker new-cluster-key cluster.p12");

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = List.of(
            MODE,
            REQUIRED,
            PROVIDER,
            TlsOffer.ENABLED_PROTOCOLS,
            TlsOffer.CIPHER_SUITES,
            CERTIFICATE,
            KEY,
            KEY_PASSWORD,
            KEYSTORE,
            KEYSTORE_TYPE,
            KEYSTORE_PASSWORD,
            KEY_TEXT,
            CHAIN_TEXT,
            CLIENT_AUTH,
            TRUSTSTORE,
            TRUSTSTORE_TYPE,
            TRUSTSTORE_PASSWORD,
            TRUSTED_TEXT,
            CLIENT_NAMES,
            CLUSTER_KEY);

    /**
     * Reads the settings.
     *
     * @throws ConfigException if they do not fit together
     */
    public static TlsConfig of(Settings s) {
        Optional<Path> certificate = path(s, CERTIFICATE);
        Optional<Path> key = path(s, KEY);
        String keyPassword = s.get(KEY_PASSWORD).value();
        Optional<KeyFiles> keystore = path(s, KEYSTORE)
                .map(file -> new KeyFiles.Keystore(
                        file, s.get(KEYSTORE_TYPE), s.get(KEYSTORE_PASSWORD).value(), keyPassword));
        Optional<KeyFiles> inline = inline(s);
        Optional<TrustStore> trusted = trusted(s);
        Mode mode = Mode.valueOf(s.get(MODE).toUpperCase(Locale.ROOT));
        ClientAuth clientAuth = clientAuth(s.get(CLIENT_AUTH));
        boolean hasPair = certificate.isPresent() && key.isPresent();
        boolean hasFile = certificate.isPresent() || key.isPresent() || keystore.isPresent();
        if (inline.isPresent() && hasFile) {
            throw new ConfigException(
                    KEY_TEXT.name() + " is set, and so is a file with a key or certificate; allowed: one of them");
        }
        if (mode == Mode.ON && inline.isEmpty() && hasPair == keystore.isPresent()) {
            throw new ConfigException("tls is on, so it needs a certificate: ssl.certificate.location with"
                    + " ssl.key.location, or ssl.keystore.location, not both; tls=auto makes one");
        }
        if (mode != Mode.ON && (hasFile || inline.isPresent())) {
            throw new ConfigException(
                    "a certificate is set, but tls is " + s.get(MODE) + "; allowed with a certificate: tls=on");
        }
        if (clientAuth != ClientAuth.NONE && trusted.isEmpty()) {
            throw new ConfigException(
                    "ssl.client.auth needs ssl.truststore.location or ssl.truststore.certificates, which says whom to trust");
        }
        if (mode == Mode.OFF && path(s, CLUSTER_KEY).isPresent()) {
            throw new ConfigException("cluster.keystore.location is set, but tls is off; allowed with it: auto or on");
        }
        Optional<KeyFiles> own = hasPair
                ? Optional.of(new KeyFiles.Pem(certificate.get(), key.get(), keyPassword))
                : keystore.or(() -> inline);
        return new TlsConfig(
                mode,
                s.get(REQUIRED),
                s.get(PROVIDER).equals("jdk") ? Optional.of(SslProvider.JDK) : Optional.empty(),
                TlsOffer.of(s),
                own,
                clientAuth,
                trusted,
                s.get(CLIENT_NAMES),
                path(s, CLUSTER_KEY));
    }

    private static Optional<KeyFiles> inline(Settings s) {
        boolean hasKey = !s.get(KEY_TEXT).value().isEmpty();
        if (hasKey == s.get(CHAIN_TEXT).value().isEmpty()) {
            throw new ConfigException(
                    "only one of " + KEY_TEXT.name() + " and " + CHAIN_TEXT.name() + " is set; allowed: both or none");
        }
        return hasKey
                ? Optional.of(new KeyFiles.Inline(s.get(CHAIN_TEXT), s.get(KEY_TEXT), s.get(KEY_PASSWORD)))
                : Optional.empty();
    }

    private static Optional<TrustStore> trusted(Settings s) {
        String text = s.get(TRUSTED_TEXT).value();
        if (text.isEmpty()) {
            return path(s, TRUSTSTORE)
                    .map(file -> new TrustStore(
                            file,
                            s.get(TRUSTSTORE_TYPE),
                            s.get(TRUSTSTORE_PASSWORD).value()));
        }
        if (path(s, TRUSTSTORE).isPresent()) {
            throw new ConfigException(
                    TRUSTED_TEXT.name() + " and " + TRUSTSTORE.name() + " are set; allowed: one of them");
        }
        return Optional.of(TrustStore.inline(TRUSTED_TEXT.name(), text));
    }

    private static ClientAuth clientAuth(String text) {
        return switch (text) {
            case "required" -> ClientAuth.REQUIRE;
            case "requested" -> ClientAuth.OPTIONAL;
            default -> ClientAuth.NONE;
        };
    }

    private static Optional<Path> path(Settings s, Key<String> key) {
        return s.get(key).isEmpty() ? Optional.empty() : Optional.of(Path.of(s.get(key)));
    }
}
