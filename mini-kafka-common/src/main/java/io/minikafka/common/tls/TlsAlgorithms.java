package io.minikafka.common.tls;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions, cipher suites and implementations of TLS that a client's settings allow. Each method may throw a {@link ConfigException}. */
final class TlsAlgorithms {
    private static final Logger LOG = LoggerFactory.getLogger(TlsAlgorithms.class);
    private static final String KAFKA_ENGINE = "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory";
    private static final List<String> OBSOLETE = List.of("SSLv2", "SSLv2Hello", "SSLv3", "TLSv1", "TLSv1.1");

    static final List<String> VERSIONS = List.of("TLSv1.3", "TLSv1.2");

    private static final Key<List<String>> PROTOCOLS = new Key<>(
            "ssl.enabled.protocols",
            "",
            Parser.anyNumberOf(Parser.word()),
            "TLS versions that the client may use. If unset, TLSv1.2 and TLSv1.3. Older versions are never used");
    private static final Key<List<String>> SUITES = new Key<>(
            "ssl.cipher.suites",
            "",
            Parser.anyNumberOf(Parser.word()),
            "Cipher suites that the client may use, by Java's names. If unset, Netty's default suites and those with ChaCha20");
    private static final Key<String> PROVIDER =
            text("ssl.provider", "Name of the installed Java security provider that implements TLS");
    private static final Key<String> KEY_MANAGER = text(
            "ssl.keymanager.algorithm", "Algorithm that chooses the client's certificate. If unset, Java's default");
    private static final Key<String> TRUST_MANAGER = text(
            "ssl.trustmanager.algorithm", "Algorithm that verifies the broker's certificate. If unset, Java's default");
    private static final Key<String> RANDOM =
            text("ssl.secure.random.implementation", "SecureRandom algorithm for TLS. If unset, Java's default");
    private static final Key<String> ENGINE = text(
            "ssl.engine.factory.class",
            "Not supported. A client with TLS refuses any class but Kafka's default, because the class decides whom to trust");
    private static final Key<String> PROVIDER_CLASSES = text(
            "security.providers",
            "Not supported, and refused by a client with TLS. Install the provider in Java, and set ssl.provider");

    /** In the order of {@code docs/reference/settings.md}. */
    static final List<Key<?>> KEYS =
            List.of(PROTOCOLS, SUITES, PROVIDER, KEY_MANAGER, TRUST_MANAGER, RANDOM, ENGINE, PROVIDER_CLASSES);

    private final Settings settings;

    private interface Lookup<T> {
        T find(String name) throws GeneralSecurityException;
    }

    TlsAlgorithms(Settings settings) {
        this.settings = settings;
        if (!List.of("", KAFKA_ENGINE).contains(settings.get(ENGINE))) {
            throw wrong(ENGINE, settings.get(ENGINE), "no value; set ssl.truststore.* and ssl.keystore.* instead");
        }
        if (!settings.get(PROVIDER_CLASSES).isEmpty()) {
            throw wrong(
                    PROVIDER_CLASSES,
                    settings.get(PROVIDER_CLASSES),
                    "no value; install the provider in Java, and set " + PROVIDER.name());
        }
    }

    /** Whether Java has to do the TLS. BoringSSL, which Netty prefers, offers all suites of TLS 1.3 whatever it is told. */
    boolean needsJava() {
        return !settings.get(SUITES).isEmpty()
                || !settings.get(PROVIDER).isEmpty()
                || !settings.get(RANDOM).isEmpty();
    }

    String[] protocols() {
        List<String> named = settings.get(PROTOCOLS);
        if (!OBSOLETE.containsAll(named)) {
            return supported(PROTOCOLS, VERSIONS);
        }
        if (!named.isEmpty()) {
            LOG.warn("{} has only obsolete versions, {}; the client uses {}", PROTOCOLS.name(), named, VERSIONS);
        }
        return VERSIONS.toArray(String[]::new);
    }

    /** Empty if the settings name none. */
    Optional<String[]> suites(SSLContext context) {
        return settings.get(SUITES).isEmpty()
                ? Optional.empty()
                : Optional.of(supported(
                        SUITES,
                        Arrays.asList(context.getSupportedSSLParameters().getCipherSuites())));
    }

    /** Whether the trust managers may trust somebody without a truststore. */
    boolean namesTrustManager() {
        return !List.of("", "PKIX", "SunX509").contains(settings.get(TRUST_MANAGER));
    }

    /** Whether the key managers may have keys without a keystore, as those for hardware do. */
    boolean namesKeyManager() {
        return !settings.get(KEY_MANAGER).isEmpty();
    }

    KeyManagerFactory newKeyManagers() {
        return find(
                KEY_MANAGER,
                name -> KeyManagerFactory.getInstance(name.isEmpty() ? KeyManagerFactory.getDefaultAlgorithm() : name));
    }

    TrustManagerFactory newTrustManagers() {
        return find(
                TRUST_MANAGER,
                name -> TrustManagerFactory.getInstance(
                        name.isEmpty() ? TrustManagerFactory.getDefaultAlgorithm() : name));
    }

    SSLContext context(Optional<KeyManagerFactory> keys, TrustManagerFactory trust) throws GeneralSecurityException {
        SSLContext context = find(
                PROVIDER, name -> name.isEmpty() ? SSLContext.getInstance("TLS") : SSLContext.getInstance("TLS", name));
        context.init(
                keys.map(KeyManagerFactory::getKeyManagers).orElse(null),
                trust.getTrustManagers(),
                settings.get(RANDOM).isEmpty() ? null : find(RANDOM, SecureRandom::getInstance));
        return context;
    }

    /** In the order of the setting, which is the client's preference. */
    private String[] supported(Key<List<String>> key, List<String> all) {
        List<String> named = settings.get(key);
        String[] left = named.stream()
                .flatMap(name -> all.stream().filter(name::equalsIgnoreCase))
                .toArray(String[]::new);
        if (left.length == 0) {
            throw wrong(key, String.join(",", named), "a list with at least one of " + String.join(", ", all));
        }
        if (left.length < named.size()) {
            LOG.warn("{} is {}, of which the client supports only {}", key.name(), named, Arrays.toString(left));
        }
        return left;
    }

    private <T> T find(Key<String> key, Lookup<T> lookup) {
        try {
            return lookup.find(settings.get(key));
        } catch (GeneralSecurityException e) {
            throw wrong(key, settings.get(key), "a name that is installed in this Java (" + e.getMessage() + ")");
        }
    }

    private static ConfigException wrong(Key<?> key, String value, String allowed) {
        return new ConfigException(key.name() + " is \"" + value + "\"; allowed: " + allowed);
    }

    private static Key<String> text(String name, String meaning) {
        return new Key<>(name, "", Parser.text(), meaning);
    }
}
