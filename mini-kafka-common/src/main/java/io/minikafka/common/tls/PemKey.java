package io.minikafka.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;

/** Reads the private key of a PEM file: PKCS#8, also encrypted, PKCS#1 for RSA, or SEC1 for elliptic curves. Not for applications. */
public final class PemKey {
    private static final String PKCS8 = "PRIVATE KEY";

    private PemKey() {}

    /**
     * Returns the first key of the file.
     *
     * @param password the value of {@code ssl.key.password}
     * @param certificate says which algorithm the key has
     * @throws IOException that names the file and what is wrong with it
     */
    public static PrivateKey read(Path file, String password, Certificate certificate) throws IOException {
        return read(TlsFile.read(file), password, certificate);
    }

    /** The same for the PEM text of a setting. An exception names the setting, and never shows its value. */
    public static PrivateKey read(String setting, String pem, String password, Certificate certificate)
            throws IOException {
        return read(TlsFile.inline(setting, pem), password, certificate);
    }

    static PrivateKey read(TlsFile file, String password, Certificate certificate) throws IOException {
        TlsFile.Block block = file.blocks().stream()
                .filter(each -> each.label.endsWith(PKCS8))
                .findFirst()
                .orElseThrow(
                        () -> new IOException(file + " has no private key; allowed: PEM, in PKCS#8, PKCS#1 or SEC1"));
        PublicKey publicKey = certificate.getPublicKey();
        try {
            return KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(pkcs8(block, password, publicKey)));
        } catch (InvalidKeySpecException e) {
            throw new IOException(
                    file + " has a key that is damaged, or is no " + publicKey.getAlgorithm()
                            + " key as that of the certificate",
                    e);
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(
                    file + " has a key whose format or encryption is not known here; this converts it:"
                            + " openssl pkcs8 -topk8 -v2 aes256 -in " + file,
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + " has a key that cannot be read: " + e.getMessage(), e);
        }
    }

    private static byte[] pkcs8(TlsFile.Block block, String password, PublicKey publicKey)
            throws IOException, NoSuchAlgorithmException {
        if (block.body.contains("Proc-Type:")) { // OpenSSL's own encryption, with MD5
            throw new NoSuchAlgorithmException();
        }
        switch (block.label) {
            case PKCS8:
                return block.decode();
            case "ENCRYPTED " + PKCS8:
                return decrypted(block.decode(), password);
            case "RSA " + PKCS8:
            case "EC " + PKCS8:
                return wrapped(block.decode(), publicKey);
            default:
                throw new NoSuchAlgorithmException();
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
