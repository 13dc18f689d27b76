package io.minikafka.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the file of {@code ssl.keystore.location}: a keystore of Java, or PEM with a key and its certificates. Not for applications. */
public final class KeyStoreFile {
    private KeyStoreFile() {}

    /**
     * Returns the keys with their certificates, one at least.
     *
     * @param type as for a {@link TrustStore}
     * @param keyPassword empty if the keys of a keystore have its {@code password}
     * @throws IOException that names the file and what is wrong with it
     */
    public static List<KeyStore.PrivateKeyEntry> read(Path file, String type, String password, String keyPassword)
            throws IOException {
        List<KeyStore.PrivateKeyEntry> entries = new ArrayList<>();
        for (OwnKey one : OwnKeys.ofKeystore(file, type, password, keyPassword).all()) {
            if (one.defect.isPresent()) {
                throw new IOException(file + ": " + one.defect.get());
            }
            entries.add(new KeyStore.PrivateKeyEntry(one.key, one.chain.toArray(Certificate[]::new)));
        }
        return entries;
    }

    static OwnKeys keys(TlsFile file, String type, String password, String keyPassword) throws IOException {
        Optional<KeyStore> store = file.keystore(type, password);
        if (store.isEmpty()) {
            return PemKey.keys(file, keyPassword, file.certificates());
        }
        List<OwnKey> keys;
        try {
            keys = keysOf(store.get(), keyPassword.isEmpty() ? password : keyPassword);
        } catch (UnrecoverableKeyException e) {
            throw new IOException(
                    file + " has a key with another password; that of a key is ssl.key.password, or else"
                            + " ssl.keystore.password" + file.keystoreAdvice(),
                    e);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    file + " has a key that cannot be used: " + e.getMessage() + file.keystoreAdvice(), e);
        }
        if (keys.isEmpty()) {
            throw new IOException(file + " has no private key with a certificate that Java can read"
                    + (password.isEmpty() ? " without ssl.keystore.password" : "") + file.keystoreAdvice());
        }
        return new OwnKeys(keys, true);
    }

    /** Skips keys with other passwords, if one has this password. */
    private static List<OwnKey> keysOf(KeyStore store, String password) throws GeneralSecurityException {
        List<OwnKey> keys = new ArrayList<>();
        UnrecoverableKeyException locked = null;
        Instant now = Instant.now();
        List<X509Certificate> valid = validCertificates(store, now);
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                try {
                    PrivateKey key = (PrivateKey) store.getKey(alias, password.toCharArray());
                    List<X509Certificate> own = x509(store.getCertificateChain(alias));
                    if (!own.isEmpty()) {
                        keys.add(withChain(key, own, valid, now));
                    }
                } catch (UnrecoverableKeyException e) {
                    locked = e;
                }
            }
        }
        if (keys.isEmpty() && locked != null) {
            throw locked;
        }
        return keys;
    }

    /** The issuers of a key may be in entries of their own. */
    private static OwnKey withChain(
            PrivateKey key, List<X509Certificate> own, List<X509Certificate> others, Instant now) {
        List<X509Certificate> all =
                Stream.concat(own.stream(), others.stream()).distinct().collect(Collectors.toList());
        Optional<X509Certificate> its =
                all.stream().filter(one -> OwnKey.defect(key, one).isEmpty()).findFirst();
        return its.isPresent()
                ? new OwnKey(key, Chains.of(its.get(), all, now), Optional.empty())
                : new OwnKey(key, own, OwnKey.defect(key, own.get(0)));
    }

    private static List<X509Certificate> validCertificates(KeyStore store, Instant now)
            throws GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            all.addAll(x509(store.getCertificateChain(alias)));
            all.addAll(x509(new Certificate[] {store.getCertificate(alias)}));
        }
        all.removeIf(one -> CertificateUse.wrongTime(List.of(one), now).isPresent());
        return all;
    }

    private static List<X509Certificate> x509(Certificate[] certificates) {
        return Stream.ofNullable(certificates)
                .flatMap(Stream::of)
                .filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .collect(Collectors.toList());
    }
}
