package io.minikafka.common.sasl;

import io.minikafka.common.tls.Digests;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The hashes with which clients prove that they know a password, and the functions of RFC 5802 for each. */
public enum ScramMechanism {
    SCRAM_SHA_256("SCRAM-SHA-256", 1, "SHA-256", "HmacSHA256", 32),
    SCRAM_SHA_512("SCRAM-SHA-512", 2, "SHA-512", "HmacSHA512", 64);

    /** In Kafka's protocol and in clients' settings. */
    public final String wireName;

    /** In Kafka's API for credentials. */
    public final byte code;

    /** The length of a hash, and so of each key. */
    public final int keyBytes;

    private final String digest;
    private final String mac;

    ScramMechanism(String wireName, int code, String digest, String mac, int keyBytes) {
        this.wireName = wireName;
        this.code = (byte) code;
        this.digest = digest;
        this.mac = mac;
        this.keyBytes = keyBytes;
    }

    public static Optional<ScramMechanism> of(String wireName) {
        return Stream.of(values()).filter(one -> one.wireName.equals(wireName)).findFirst();
    }

    /** Takes milliseconds, as it should: so slow is each guess of somebody who has stolen the keys. */
    public byte[] saltedPassword(String password, byte[] salt, int iterations) {
        PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, iterations, 8 * keyBytes);
        try {
            return SecretKeyFactory.getInstance("PBKDF2With" + mac)
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has PBKDF2 with " + mac, e);
        } finally {
            spec.clearPassword();
        }
    }

    /** From which the broker keeps the {@link #storedKey}, and which a client proves to have. */
    public byte[] clientKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Client Key");
    }

    /** With which a broker proves that it knows the user. */
    public byte[] serverKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Server Key");
    }

    public byte[] storedKey(byte[] clientKey) {
        return Digests.of(digest).digest(clientKey);
    }

    /** The signature of {@code message}. */
    public byte[] hmac(byte[] key, String message) {
        try {
            Mac signer = Mac.getInstance(mac);
            signer.init(new SecretKeySpec(key, mac));
            return signer.doFinal(message.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + mac, e);
        }
    }

    /** Both have the same length. */
    public static byte[] xor(byte[] one, byte[] other) {
        byte[] result = new byte[one.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (one[i] ^ other[i]);
        }
        return result;
    }
}
