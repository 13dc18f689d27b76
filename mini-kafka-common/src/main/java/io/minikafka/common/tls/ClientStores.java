package io.minikafka.common.tls;

import static io.minikafka.common.tls.ClientTls.CHAIN;
import static io.minikafka.common.tls.ClientTls.KEY;
import static io.minikafka.common.tls.ClientTls.KEYSTORE;
import static io.minikafka.common.tls.ClientTls.KEYSTORE_PASSWORD;
import static io.minikafka.common.tls.ClientTls.KEYSTORE_TYPE;
import static io.minikafka.common.tls.ClientTls.KEY_PASSWORD;
import static io.minikafka.common.tls.ClientTls.TRUSTED;
import static io.minikafka.common.tls.ClientTls.TRUSTSTORE;
import static io.minikafka.common.tls.ClientTls.TRUSTSTORE_PASSWORD;
import static io.minikafka.common.tls.ClientTls.TRUSTSTORE_TYPE;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a client's keys and trusted certificates, from files or from PEM text in its settings. */
final class ClientStores {
    private static final Logger LOG = LoggerFactory.getLogger(ClientStores.class);

    private final Settings settings;
    private final TlsAlgorithms algorithms;

    ClientStores(Settings settings, TlsAlgorithms algorithms) {
        this.settings = settings;
        this.algorithms = algorithms;
    }

    TrustManagerFactory trustManagers() throws IOException, GeneralSecurityException {
        KeyStore store = null; // Java's default
        if (usesFile(TRUSTSTORE, TRUSTED)) {
            Path file = Path.of(settings.get(TRUSTSTORE));
            store = new TrustStore(file, settings.get(TRUSTSTORE_TYPE), text(TRUSTSTORE_PASSWORD)).load();
            if (store.size() == 0 && !algorithms.namesTrustManager()) {
                throw new IOException(file + " has no certificate, so the client would trust no broker");
            }
        } else if (!text(TRUSTED).isEmpty()) {
            store = TrustStore.inline(TRUSTED.name(), text(TRUSTED)).load();
        }
        TrustManagerFactory managers = algorithms.newTrustManagers();
        managers.init(store);
        return managers;
    }

    /** Empty if the client has no key. */
    Optional<KeyManagerFactory> keyManagers(List<OwnKey> keys) throws IOException, GeneralSecurityException {
        if (keys.isEmpty() && !algorithms.namesKeyManager()) {
            return Optional.empty();
        }
        return Optional.of(with(keys, algorithms.newKeyManagers()));
    }

    static KeyManagerFactory with(List<OwnKey> keys, KeyManagerFactory managers)
            throws IOException, GeneralSecurityException {
        char[] noPassword = {}; // the store is only in memory
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (OwnKey one : keys) {
            store.setKeyEntry("key" + store.size(), one.key, noPassword, one.chain.toArray(Certificate[]::new));
        }
        managers.init(store, noPassword);
        return managers;
    }

    /** The best one is the first. */
    List<OwnKey> keys() throws IOException {
        if (usesFile(KEYSTORE, KEY)) {
            Path file = Path.of(settings.get(KEYSTORE));
            return OwnKeys.ofKeystore(file, settings.get(KEYSTORE_TYPE), text(KEYSTORE_PASSWORD), text(KEY_PASSWORD))
                    .forClient(Instant.now());
        }
        return inlineKeys(settings);
    }

    static List<OwnKey> inlineKeys(Settings settings) throws IOException {
        String key = settings.get(KEY).value();
        String chain = settings.get(CHAIN).value();
        return key.isEmpty() && chain.isEmpty()
                ? List.of()
                : OwnKeys.ofText(chain, key, settings.get(KEY_PASSWORD).value()).forClient(Instant.now());
    }

    private boolean usesFile(Key<String> file, Key<Secret> inline) {
        boolean named = !settings.get(file).isEmpty();
        if (named && !text(inline).isEmpty()) {
            LOG.warn("{} is ignored, because {} is set", inline.name(), file.name());
        }
        return named;
    }

    private String text(Key<Secret> key) {
        return settings.get(key).value();
    }
}
