package io.minikafka.common.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.spec.InvalidKeySpecException;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts a key in PKCS#8. It reads the parameters of PBES2 (RFC 8018, appendix A) itself, because Java does not know Triple DES
 * there, which is what {@code openssl req} writes.
 */
final class EncryptedKey {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";
    private static final String HMAC_SHA1 = "1.2.840.113549.2.7";
    private static final String TRIPLE_DES = "1.2.840.113549.3.7";
    private static final int MAX_ITERATION_BITS = 24;

    private static final Map<String, String> HASHES = Map.of(
            HMAC_SHA1,
            "SHA1",
            "1.2.840.113549.2.8",
            "SHA224",
            "1.2.840.113549.2.9",
            "SHA256",
            "1.2.840.113549.2.10",
            "SHA384",
            "1.2.840.113549.2.11",
            "SHA512");

    /** Of the ciphers, which all use CBC. The others are AES. */
    private static final Map<String, Integer> KEY_BITS = Map.of(
            TRIPLE_DES,
            192,
            "2.16.840.1.101.3.4.1.2",
            128,
            "2.16.840.1.101.3.4.1.22",
            192,
            "2.16.840.1.101.3.4.1.42",
            256);

    private EncryptedKey() {}

    /**
     * Returns the key in PKCS#8.
     *
     * @throws NoSuchAlgorithmException for an encryption that is not known
     */
    static byte[] decrypt(byte[] encoded, String password) throws IOException, GeneralSecurityException {
        Der info = Der.decode(encoded);
        Der algorithm = info.element(0);
        Cipher cipher = algorithm.element(0).identifier().equals(PBES2)
                ? pbes2(algorithm.element(1), password)
                : olderScheme(new EncryptedPrivateKeyInfo(info.encoded()), password);
        byte[] key = cipher.doFinal(info.element(1).content());
        try {
            Der.decode(key).element(2);
        } catch (IOException e) { // one wrong password in 256 gives a valid padding
            throw new InvalidKeyException(e);
        }
        return key;
    }

    private static int iterations(Der number) throws IOException {
        if (number.number().bitLength() > MAX_ITERATION_BITS) {
            throw new IOException(
                    "its password needs too many iterations; allowed: less than " + (1 << MAX_ITERATION_BITS));
        }
        return number.number().intValue();
    }

    private static Cipher pbes2(Der parameters, String password) throws IOException, GeneralSecurityException {
        Der derivation = parameters.element(0);
        Der encryption = parameters.element(1);
        String cipherId = encryption.element(0).identifier();
        if (!derivation.element(0).identifier().equals(PBKDF2) || !KEY_BITS.containsKey(cipherId)) {
            throw new NoSuchAlgorithmException();
        }
        byte[] key = pbkdf2(derivation.element(1), password, KEY_BITS.get(cipherId));
        String name = cipherId.equals(TRIPLE_DES) ? "DESede" : "AES";
        Cipher cipher = Cipher.getInstance(name + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key, name),
                new IvParameterSpec(encryption.element(1).content()));
        return cipher;
    }

    /** The parameters are the salt, the iterations, perhaps the length of the key, and perhaps the hash. */
    private static byte[] pbkdf2(Der parameters, String password, int keyBits)
            throws IOException, GeneralSecurityException {
        byte[] salt = parameters.element(0).content();
        int iterations = iterations(parameters.element(1));
        List<Der> all = parameters.elements();
        Der last = all.get(all.size() - 1);
        String hashId = last.tag() == Der.SEQUENCE ? last.element(0).identifier() : HMAC_SHA1;
        return SecretKeyFactory.getInstance("PBKDF2WithHmac" + HASHES.getOrDefault(hashId, hashId))
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, keyBits))
                .getEncoded();
    }

    @SuppressWarnings("InsecureCryptoUsage") // whoever wrote the file has chosen the cipher
    private static Cipher olderScheme(EncryptedPrivateKeyInfo info, String password) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(info.getAlgName());
        try {
            SecretKey key = SecretKeyFactory.getInstance(info.getAlgName())
                    .generateSecret(new PBEKeySpec(password.toCharArray()));
            cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        } catch (InvalidKeySpecException e) { // Java 17 allows only ASCII in the passwords of these schemes
            throw new NoSuchAlgorithmException(e);
        }
        return cipher;
    }
}
