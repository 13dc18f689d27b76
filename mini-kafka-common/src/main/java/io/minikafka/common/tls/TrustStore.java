package io.minikafka.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file or a setting with certificates that are trusted, and whatever they have signed. */
public final class TrustStore {
    public static final String PEM = "PEM";

    private static final Logger LOG = LoggerFactory.getLogger(TrustStore.class);

    private final Path file; // null if the certificates are in a setting
    private final TlsFile inline; // null if they are in a file
    private final String type;
    private final String password;

    /**
     * @param type {@link #PEM}, or that of a Java keystore. The content of the file tells PEM, PKCS12 and JKS apart
     * @param password may be empty, unless the certificates are encrypted
     */
    public TrustStore(Path file, String type, String password) {
        this(file, null, type, password);
    }

    private TrustStore(Path file, TlsFile inline, String type, String password) {
        this.file = file;
        this.inline = inline;
        this.type = type;
        this.password = password;
    }

    /** The certificates in the PEM text of a setting. */
    public static TrustStore inline(String setting, String pem) {
        return new TrustStore(null, TlsFile.inline(setting, pem), PEM, "");
    }

    /** The file, if the certificates are in one. */
    public List<Path> files() {
        return file == null ? List.of() : List.of(file);
    }

    /** Reads the file. An {@link IOException} names it, and what is wrong with it. */
    public TrustManagerFactory trustManagers() throws IOException, GeneralSecurityException {
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(load());
        return managers;
    }

    /** Reads the file, and returns sockets for a client that trusts these certificates and has none of its own. */
    public SSLSocketFactory sockets() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trustManagers().getTrustManagers(), null);
        return context.getSocketFactory();
    }

    KeyStore load() throws IOException, GeneralSecurityException {
        TlsFile content = file == null ? inline : TlsFile.read(file);
        Optional<KeyStore> keystore = content.keystore(type, password);
        if (keystore.isPresent() && hasCertificate(keystore.get())) {
            return keystore.get();
        }
        List<X509Certificate> certificates = keystore.isPresent() ? none(content) : content.certificates();
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : certificates) {
            store.setCertificateEntry("trusted" + store.size(), certificate);
        }
        return store;
    }

    private static boolean hasCertificate(KeyStore store) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) != null) {
                return true;
            }
        }
        return false;
    }

    /** An empty store may be meant to admit nobody. */
    private List<X509Certificate> none(TlsFile keystore) throws IOException {
        if (password.isEmpty() || keystore.mayHideEntries()) {
            throw new IOException(file + " has no certificate that Java can read as trusted"
                    + (password.isEmpty() ? " without ssl.truststore.password" : "") + keystore.keystoreAdvice());
        }
        LOG.warn("{} has no certificate; add them with keytool -importcert, or name a PEM file", file);
        return List.of();
    }

    /**
     * Reads a keystore of Java.
     *
     * @throws IOException that names the file and what is wrong with it
     */
    public static KeyStore keystore(Path file, String type, String password)
            throws IOException, GeneralSecurityException {
        return TlsFile.read(file)
                .keystore(type, password)
                .orElseThrow(() -> new IOException(file + " is no keystore of type PKCS12 or JKS"));
    }

    @Override
    public String toString() { // without the password
        return (file == null ? inline : file) + " (" + type + ")";
    }
}
