package io.minikafka.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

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
        TlsFile content = TlsFile.read(file);
        Optional<KeyStore> store = content.keystore(type, password);
        try {
            if (store.isPresent()) {
                return keysOf(store.get(), file, keyPassword.isEmpty() ? password : keyPassword);
            }
            Certificate[] chain = content.certificates().toArray(new Certificate[0]);
            return List.of(new KeyStore.PrivateKeyEntry(PemKey.read(file, keyPassword, chain[0]), chain));
        } catch (UnrecoverableKeyException e) {
            throw new IOException(
                    file
                            + " has a key with another password; that of a key is ssl.key.password, or else ssl.keystore.password",
                    e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(file + " has a key that cannot be used: " + e.getMessage(), e);
        }
    }

    /** Skips keys with other passwords, if one has this password. */
    private static List<KeyStore.PrivateKeyEntry> keysOf(KeyStore store, Path file, String password)
            throws IOException, GeneralSecurityException {
        List<KeyStore.PrivateKeyEntry> keys = new ArrayList<>();
        UnrecoverableKeyException locked = null;
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                try {
                    PrivateKey key = (PrivateKey) store.getKey(alias, password.toCharArray());
                    Certificate[] chain = store.getCertificateChain(alias);
                    if (chain != null) {
                        keys.add(new KeyStore.PrivateKeyEntry(key, chain));
                    }
                } catch (UnrecoverableKeyException e) {
                    locked = e;
                }
            }
        }
        if (keys.isEmpty() && locked != null) {
            throw locked;
        }
        if (keys.isEmpty()) {
            throw new IOException(file + " has no private key with a certificate");
        }
        return keys;
    }
}
