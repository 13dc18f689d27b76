package io.minikafka.common.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Reads the PKCS12 files (RFC 7292) of OpenSSL that Java's keystore does not: those with a key that is not encrypted, with
 * certificates that belong to no key, or with a password outside ASCII.
 */
final class Pkcs12 {
    private static final String PLAIN_PART = "1.2.840.113549.1.7.1";
    private static final String ENCRYPTED_PART = "1.2.840.113549.1.7.6";
    private static final String KEY_BAG = "1.2.840.113549.1.12.10.1.1";
    private static final String ENCRYPTED_KEY_BAG = "1.2.840.113549.1.12.10.1.2";
    private static final String CERTIFICATE_BAG = "1.2.840.113549.1.12.10.1.3";

    private static final Map<String, String> HASHES = Map.of(
            "1.3.14.3.2.26", "SHA-1",
            "2.16.840.1.101.3.4.2.1", "SHA-256",
            "2.16.840.1.101.3.4.2.2", "SHA-384",
            "2.16.840.1.101.3.4.2.3", "SHA-512");

    /** Tells the derivation that the key is for a MAC. */
    private static final byte MAC_KEY = 3;

    private Pkcs12() {}

    /** False if the file is damaged, or has the MAC of another password. Without a MAC, Java is right unless it refuses the characters. */
    static boolean mayHavePassword(byte[] file, String password) {
        try {
            Der whole = Der.decode(file);
            return hasMac(whole)
                    ? macFits(whole, password)
                    : !StandardCharsets.US_ASCII.newEncoder().canEncode(password);
        } catch (IOException | GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * The keys and certificates. Keys stay encrypted. As in Java, the MAC is not checked without a password.
     *
     * @throws UnrecoverableKeyException if the file has another password
     */
    static List<TlsFile.Block> entries(byte[] file, String password) throws IOException, GeneralSecurityException {
        Der whole = Der.decode(file);
        if (!password.isEmpty() && hasMac(whole) && !macFits(whole, password)) {
            throw new UnrecoverableKeyException();
        }
        List<TlsFile.Block> entries = new ArrayList<>();
        for (Der part : Der.decode(value(whole.element(1)).content()).elements()) {
            for (Der bag : bags(part, password)) {
                switch (bag.element(0).identifier()) {
                    case KEY_BAG:
                        entries.add(block(PemKey.PKCS8, value(bag).encoded()));
                        break;
                    case ENCRYPTED_KEY_BAG:
                        entries.add(block(PemKey.ENCRYPTED, value(bag).encoded()));
                        break;
                    case CERTIFICATE_BAG:
                        entries.add(block("CERTIFICATE", value(value(bag)).content()));
                        break;
                    default: // such as a secret key
                }
            }
        }
        return entries;
    }

    private static List<Der> bags(Der part, String password) throws IOException, GeneralSecurityException {
        String type = part.element(0).identifier();
        if (type.equals(PLAIN_PART)) {
            return Der.decode(value(part).content()).elements();
        }
        if (!type.equals(ENCRYPTED_PART)) {
            throw new NoSuchAlgorithmException(type);
        }
        Der encrypted = value(part).element(1);
        byte[] plain;
        try {
            plain = EncryptedKey.decrypt(
                    encrypted.element(1), encrypted.element(2).content(), password);
        } catch (NoSuchAlgorithmException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new UnrecoverableKeyException(e.getMessage());
        }
        try {
            return Der.decode(plain).elements();
        } catch (IOException e) { // one wrong password in 256 gives a valid padding
            throw new UnrecoverableKeyException(e.getMessage());
        }
    }

    /** Of a sequence with a type, and a value in an explicit tag. */
    private static Der value(Der typed) throws IOException {
        return typed.element(1).element(0);
    }

    private static TlsFile.Block block(String label, byte[] content) {
        return new TlsFile.Block(label, Base64.getEncoder().encodeToString(content));
    }

    private static boolean hasMac(Der whole) throws IOException {
        return whole.elements().size() > 2;
    }

    private static boolean macFits(Der whole, String password) throws IOException, GeneralSecurityException {
        Der data = whole.element(2);
        String hashId = data.element(0).element(0).element(0).identifier();
        String hash = HASHES.get(hashId);
        if (hash == null) {
            throw new NoSuchAlgorithmException(hashId);
        }
        int iterations = data.elements().size() < 3 ? 1 : EncryptedKey.iterations(data.element(2));
        Mac mac = Mac.getInstance("Hmac" + hash.replace("-", ""));
        mac.init(new SecretKeySpec(macKey(hash, password, data.element(1).content(), iterations), mac.getAlgorithm()));
        return MessageDigest.isEqual(
                mac.doFinal(value(whole.element(1)).content()),
                data.element(0).element(1).content());
    }

    /** RFC 7292, appendix B.2, for a key that is as long as the hash. */
    private static byte[] macKey(String hash, String password, byte[] salt, int iterations)
            throws GeneralSecurityException {
        MessageDigest digest = MessageDigest.getInstance(hash);
        int blockBytes = digest.getDigestLength() > 32 ? 128 : 64;
        digest.update(repeated(new byte[] {MAC_KEY}, blockBytes));
        digest.update(repeated(salt, blockBytes));
        byte[] key = digest.digest(repeated((password + '\0').getBytes(StandardCharsets.UTF_16BE), blockBytes));
        for (int i = 1; i < iterations; i++) {
            key = digest.digest(key);
        }
        return key;
    }

    /** Repeats the bytes until they fill whole blocks. */
    private static byte[] repeated(byte[] bytes, int blockBytes) {
        byte[] filled = Arrays.copyOf(bytes, (bytes.length + blockBytes - 1) / blockBytes * blockBytes);
        for (int i = bytes.length; i < filled.length; i++) {
            filled[i] = bytes[i % bytes.length];
        }
        return filled;
    }
}
