package io.minikafka.broker.tls;

import io.minikafka.common.config.Secret;
import io.minikafka.common.tls.CertificateUse;
import io.minikafka.common.tls.OwnKey;
import io.minikafka.common.tls.OwnKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** Where the private key of the broker is, and its certificate. */
public sealed interface KeyFiles {
    /** What the files contain. The first certificate is that of the key, the next one has signed it, and so on. */
    record Identity(PrivateKey key, List<X509Certificate> certificates) {}

    /** The files that are looked at for changes. */
    List<Path> files();

    /** Reads all keys in the files. The exceptions name the file and what is wrong with it. */
    OwnKeys keys() throws IOException;

    /** Reads the key that can serve. */
    default Identity read() throws IOException {
        return read(Instant.now(), any -> true);
    }

    /** Of several keys that can serve, it takes one with a {@code preferred} certificate. */
    default Identity read(Instant now, Predicate<X509Certificate> preferred) throws IOException {
        OwnKey best = keys().best(CertificateUse.SERVER, now, preferred);
        if (best.defect.isPresent()) { // somebody may be replacing one file after the other
            throw new IOException(this + ": " + best.defect.get());
        }
        return new Identity(best.key, best.chain);
    }

    /**
     * Two PEM files, as certbot and cert-manager write them, or one that has both.
     *
     * @param keyPassword empty unless the key is encrypted
     */
    record Pem(Path certificate, Path key, String keyPassword) implements KeyFiles {
        /** With a key that is not encrypted. */
        public Pem(Path certificate, Path key) {
            this(certificate, key, "");
        }

        @Override
        public List<Path> files() {
            return List.of(certificate, key);
        }

        @Override
        public OwnKeys keys() throws IOException {
            return OwnKeys.ofPem(certificate, key, keyPassword);
        }

        @Override
        public String toString() { // without the password
            return certificate.equals(key) ? key.toString() : certificate + " and " + key;
        }
    }

    /**
     * A keystore of Java, or a PEM file.
     *
     * @param keyPassword empty if the key has that of the keystore
     */
    record Keystore(Path file, String type, String password, String keyPassword) implements KeyFiles {

        @Override
        public List<Path> files() {
            return List.of(file);
        }

        @Override
        public OwnKeys keys() throws IOException {
            return OwnKeys.ofKeystore(file, type, password, keyPassword);
        }

        @Override
        public String toString() { // without the password
            return file.toString();
        }
    }

    /** PEM text in two settings, in place of files. */
    record Inline(Secret chain, Secret key, Secret keyPassword) implements KeyFiles {
        @Override
        public List<Path> files() {
            return List.of();
        }

        @Override
        public OwnKeys keys() throws IOException {
            return OwnKeys.ofText(chain.value(), key.value(), keyPassword.value());
        }

        @Override
        public String toString() {
            return TlsConfig.CHAIN_TEXT.name() + " and " + TlsConfig.KEY_TEXT.name();
        }
    }
}
