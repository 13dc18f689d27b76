package io.minikafka.common.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the private keys of a PEM file: PKCS#8, also encrypted, PKCS#1 for RSA, or SEC1 for elliptic curves. */
final class PemKey {
    static final String PKCS8 = "PRIVATE KEY";
    static final String ENCRYPTED = "ENCRYPTED " + PKCS8;

    /** Each key is compared with each certificate. */
    private static final int MAX_KEYS = 16;

    private static final int MAX_PAIRS = 64;

    private final TlsFile file;
    private final byte[] encoded;
    private final boolean isPkcs8;

    private PemKey(TlsFile file, byte[] encoded) throws IOException {
        this.file = file;
        this.encoded = encoded;
        this.isPkcs8 = Der.decode(encoded).element(1).tag() == Der.SEQUENCE;
    }

    /**
     * Finds the certificates of each key. If no key has one, the result is the first key with a defect.
     *
     * @param password the value of {@code ssl.key.password}
     * @throws IOException that names the file and what is wrong with it
     */
    static OwnKeys keys(TlsFile file, String password, List<X509Certificate> certificates) throws IOException {
        List<PemKey> keys = new ArrayList<>();
        List<IOException> unread = new ArrayList<>();
        for (TlsFile.Block block : blocks(file)) {
            try {
                keys.add(read(file, block, password));
            } catch (IOException e) { // it may be of no certificate here
                unread.add(e);
            }
        }
        if (keys.isEmpty()) {
            throw unread.get(0);
        }
        Instant now = Instant.now();
        List<OwnKey> found = keys.stream()
                .flatMap(key -> certificates.stream()
                        .flatMap(one -> key.keyOf(one).stream()
                                .filter(its -> OwnKey.defect(its, one).isEmpty())
                                .map(its -> new OwnKey(its, Chains.of(one, certificates, now), Optional.empty()))))
                .limit(MAX_PAIRS)
                .collect(Collectors.toList());
        return new OwnKeys(found.isEmpty() ? List.of(keys.get(0).defective(certificates, unread)) : found, false);
    }

    private static List<TlsFile.Block> blocks(TlsFile file) throws IOException {
        Set<String> seen = new HashSet<>();
        List<TlsFile.Block> blocks = file.blocks().stream()
                .filter(each -> each.label.endsWith(PKCS8) && seen.add(each.body))
                .limit(MAX_KEYS)
                .collect(Collectors.toList());
        if (blocks.isEmpty()) {
            throw new IOException(
                    file + " has no private key; allowed: PEM, in PKCS#8, PKCS#1 or SEC1" + file.keyAdvice());
        }
        return blocks;
    }

    /** Pairs the key with the certificate that was probably meant: one that has signed no other. */
    private OwnKey defective(List<X509Certificate> certificates, List<IOException> unread) throws IOException {
        X509Certificate meant = certificates.stream()
                .filter(one -> certificates.stream()
                        .noneMatch(other -> !Chains.isSelfSigned(other)
                                && other.getIssuerX500Principal().equals(one.getSubjectX500Principal())))
                .findFirst()
                .orElse(certificates.get(0));
        String further = unread.isEmpty() ? "" : "; " + unread.get(0).getMessage();
        PrivateKey key = keyOf(meant)
                .or(() -> keyOf(certificates.get(0)))
                .orElseThrow(() -> new IOException(file + " has a key that is damaged, or is no "
                        + meant.getPublicKey().getAlgorithm() + " key as that of " + CertificateUse.name(meant)
                        + further));
        return new OwnKey(
                key,
                Chains.of(meant, certificates, Instant.now()),
                OwnKey.defect(key, meant).map(defect -> defect + further));
    }

    /** Empty if it is no key of the certificate's algorithm. */
    private Optional<PrivateKey> keyOf(X509Certificate certificate) {
        PublicKey publicKey = certificate.getPublicKey();
        try {
            return Optional.of(KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(isPkcs8 ? encoded : wrapped(encoded, publicKey))));
        } catch (GeneralSecurityException | IOException | RuntimeException e) { // providers throw all of them
            return Optional.empty();
        }
    }

    private static PemKey read(TlsFile file, TlsFile.Block block, String password) throws IOException {
        try {
            if (block.body.contains("Proc-Type:")) { // OpenSSL's own encryption, with MD5
                throw new NoSuchAlgorithmException();
            }
            switch (block.label) {
                case PKCS8:
                case "RSA " + PKCS8:
                case "RSA-PSS " + PKCS8:
                case "EC " + PKCS8:
                    return new PemKey(file, block.decode());
                case ENCRYPTED:
                    return new PemKey(file, decrypted(block.decode(), password));
                default:
                    throw new NoSuchAlgorithmException();
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(
                    file + " has a key whose format or encryption Java cannot read" + file.conversion(block), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + " has a key that cannot be read: " + e.getMessage(), e);
        }
    }

    /** PKCS#8 is a version, the algorithm as the public key has it, and the key in PKCS#1 or SEC1 (RFC 5208, section 5). */
    private static byte[] wrapped(byte[] key, PublicKey publicKey) throws IOException {
        return Der.encode(
                Der.SEQUENCE,
                Der.encode(Der.INTEGER, new byte[] {0}),
                Der.decode(publicKey.getEncoded()).element(0).encoded(),
                Der.encode(Der.OCTET_STRING, key));
    }

    private static byte[] decrypted(byte[] key, String password) throws IOException, NoSuchAlgorithmException {
        if (password.isEmpty()) {
            throw new IOException("it is encrypted, and ssl.key.password is not set");
        }
        try {
            return EncryptedKey.decrypt(key, password);
        } catch (NoSuchAlgorithmException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new IOException("ssl.key.password is not its password", e);
        }
    }
}
