package io.minikafka.broker.security;

import io.minikafka.common.tls.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A token with which programs log in as a user.
 *
 * @param id says which token it is, and is no secret
 * @param sha256 of the token, in Base64
 * @param expiresMs 0 if it never expires
 */
public record TokenImage(String id, String user, String sha256, long createdMs, long expiresMs) {
    /** Tokens begin with it, so that tools find them where they do not belong. */
    static final String PREFIX = "mk_";

    boolean isExpired(long nowMs) {
        return expiresMs != 0 && expiresMs <= nowMs;
    }

    /** What the broker keeps of a token. It is long and random, so a quick hash is enough. */
    static String hash(String token) {
        byte[] hash = Digests.of("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(hash);
    }

    @Override
    public String toString() {
        return "token " + id + " of " + user;
    }
}
