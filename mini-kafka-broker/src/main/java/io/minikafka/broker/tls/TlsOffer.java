package io.minikafka.broker.tls;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cipher suites, and so the versions of TLS, that a listener offers. Settings can only narrow the broker's lists.
 *
 * @param suites one at least
 * @param unsupported the versions and suites that the settings name, and that the broker never offers
 */
public record TlsOffer(List<String> suites, List<String> unsupported) {
    private static final String TLS_1_2 = "TLSv1.2";
    private static final String TLS_1_3 = "TLSv1.3";
    private static final List<String> PROTOCOLS = List.of(TLS_1_3, TLS_1_2);

    /** All of them keep what was sent secret even if the key is stolen later. */
    private static final List<String> SUITES = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    public static final Key<List<String>> ENABLED_PROTOCOLS = new Key<>(
            "ssl.enabled.protocols",
            TLS_1_2 + "," + TLS_1_3,
            Parser.anyNumberOf(Parser.word()),
            "TLS versions that clients may use. The broker supports only TLSv1.2 and TLSv1.3");
    public static final Key<List<String>> CIPHER_SUITES = new Key<>(
            "ssl.cipher.suites",
            "",
            Parser.anyNumberOf(Parser.word()),
            "Cipher suites that clients and other brokers may use. If unset, all supported suites are enabled: AES-GCM"
                    + " and ChaCha20, with forward secrecy");

    public static final List<Key<?>> KEYS = List.of(ENABLED_PROTOCOLS, CIPHER_SUITES);

    /** @throws ConfigException if the settings leave nothing to offer */
    static TlsOffer of(Settings s) {
        List<String> protocols = narrow(PROTOCOLS, s, ENABLED_PROTOCOLS);
        List<String> suites = narrow(SUITES, s, CIPHER_SUITES).stream()
                .filter(suite -> protocols.contains(protocolOf(suite)))
                .toList();
        if (suites.isEmpty()) {
            throw new ConfigException(shown(s, CIPHER_SUITES) + ", but " + shown(s, ENABLED_PROTOCOLS)
                    + "; allowed with that: " + String.join(", ", only(SUITES, protocols.get(0))));
        }
        return new TlsOffer(
                suites,
                Stream.concat(
                                s.get(ENABLED_PROTOCOLS).stream().filter(name -> !has(PROTOCOLS, name)),
                                s.get(CIPHER_SUITES).stream().filter(name -> !has(SUITES, name)))
                        .toList());
    }

    /** A version for which no suite is left is not offered. */
    List<String> protocols() {
        return suites.stream().map(TlsOffer::protocolOf).distinct().toList();
    }

    /** Whether TLS 1.3 is offered, which the brokers of a cluster use among themselves in any case. */
    public boolean hasTls13() {
        return protocols().contains(TLS_1_3);
    }

    static List<String> allOfTls13() {
        return only(SUITES, TLS_1_3);
    }

    /** Whether only some suites of TLS 1.3 are offered. BoringSSL offers either all or none, whatever it is told. */
    boolean needsJava() {
        List<String> offered = only(suites, TLS_1_3);
        return !offered.isEmpty() && !offered.equals(allOfTls13());
    }

    /** The versions with a suite for a key of this algorithm. Each suite of TLS 1.2 is for one kind of key. */
    List<String> protocolsFor(String keyAlgorithm) {
        return suites.stream()
                .filter(suite ->
                        protocolOf(suite).equals(TLS_1_3) || suite.contains("_RSA_") == keyAlgorithm.startsWith("RSA"))
                .map(TlsOffer::protocolOf)
                .distinct()
                .toList();
    }

    private static List<String> narrow(List<String> ours, Settings s, Key<List<String>> key) {
        List<String> named = s.get(key);
        List<String> left = ours.stream()
                .filter(name -> named.isEmpty() || has(named, name))
                .toList();
        if (left.isEmpty()) {
            throw new ConfigException(
                    shown(s, key) + "; allowed: a list with at least one of " + String.join(", ", ours));
        }
        return left;
    }

    private static boolean has(List<String> names, String name) {
        return names.stream().anyMatch(name::equalsIgnoreCase);
    }

    private static List<String> only(List<String> suites, String protocol) {
        return suites.stream()
                .filter(suite -> protocolOf(suite).equals(protocol))
                .toList();
    }

    private static String protocolOf(String suite) {
        return suite.contains("_WITH_") ? TLS_1_2 : TLS_1_3;
    }

    private static String shown(Settings s, Key<List<String>> key) {
        return key.name() + " is \"" + String.join(",", s.get(key)) + "\"";
    }
}
