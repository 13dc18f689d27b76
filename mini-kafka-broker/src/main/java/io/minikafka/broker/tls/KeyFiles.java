package io.minikafka.broker.tls;

import io.minikafka.common.config.Secret;
import io.minikafka.common.tls.KeyStoreFile;
import io.minikafka.common.tls.PemKey;
import io.minikafka.common.tls.TrustStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;

/** Where the private key of the broker is, and its certificate. */
public sealed interface KeyFiles {
    /** What the files contain. The first certificate is that of the key, the next one has signed it, and so on. */
    record Identity(PrivateKey key, List<X509Certificate> certificates) {}

    /** The files that are looked at for changes. */
    List<Path> files();

    /** Reads the files. The exceptions name the file and what is wrong with it. */
    Identity read() throws IOException, GeneralSecurityException;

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
        public Identity read() throws IOException, GeneralSecurityException {
            List<X509Certificate> certificates = x509(TrustStore.certificates(certificate));
            return matching(new Identity(PemKey.read(key, keyPassword, certificates.get(0)), certificates), this);
        }

        @Override
        public String toString() { // without the password
            return certificate.equals(key) ? key.toString() : certificate + " and " + key;
        }
    }

    /**
     * A keystore of Java, or a PEM file. Its first key counts.
     *
     * @param keyPassword empty if the key has that of the keystore
     */
    record Keystore(Path file, String type, String password, String keyPassword) implements KeyFiles {

        @Override
        public List<Path> files() {
            return List.of(file);
        }

        @Override
        public Identity read() throws IOException, GeneralSecurityException {
            KeyStore.PrivateKeyEntry first =
                    KeyStoreFile.read(file, type, password, keyPassword).get(0);
            return matching(
                    new Identity(first.getPrivateKey(), x509(Arrays.asList(first.getCertificateChain()))), this);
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
        public Identity read() throws IOException {
            List<X509Certificate> certificates =
                    x509(TrustStore.certificates(TlsConfig.CHAIN_TEXT.name(), chain.value()));
            PrivateKey read =
                    PemKey.read(TlsConfig.KEY_TEXT.name(), key.value(), keyPassword.value(), certificates.get(0));
            return matching(new Identity(read, certificates), this);
        }

        @Override
        public String toString() {
            return TlsConfig.CHAIN_TEXT.name() + " and " + TlsConfig.KEY_TEXT.name();
        }
    }

    private static List<X509Certificate> x509(List<Certificate> certificates) {
        return certificates.stream().map(X509Certificate.class::cast).toList();
    }

    /** Somebody may be replacing one file after the other. */
    private static Identity matching(Identity read, KeyFiles files) throws IOException {
        try {
            if (signsForCertificate(read)) {
                return read;
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(files + ": the key cannot be used with the certificate: " + e.getMessage(), e);
        }
        throw new IOException(files + ": the key does not belong to the certificate");
    }

    private static boolean signsForCertificate(Identity read) throws GeneralSecurityException {
        String algorithm = read.key().getAlgorithm();
        Signature signature = Signature.getInstance(
                algorithm.equals("EC") || algorithm.equals("RSA")
                        ? "SHA256with" + algorithm.replace("EC", "ECDSA")
                        : algorithm);
        signature.initSign(read.key());
        signature.update(new byte[32]);
        byte[] signed = signature.sign();
        signature.initVerify(read.certificates().get(0));
        signature.update(new byte[32]);
        return signature.verify(signed);
    }
}
