package io.minikafka.broker.security;

import io.minikafka.common.sasl.ScramMechanism;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Signs what a browser keeps for single sign-on, with the key that all brokers of a cluster have. So any broker can continue what
 * another one has begun, and none remembers anything. A signature is valid only for the same provider, client, claims and lifetime.
 *
 * <p>Threads: any.
 */
final class SignOnSigner {
    private final Supplier<SecurityImage> image;
    private final String scope;

    SignOnSigner(Supplier<SecurityImage> image, OidcConfig config) {
        this.image = image;
        this.scope = String.join(
                "\n",
                "oidc",
                config.issuer().toString(),
                config.client().id(),
                config.claims().toString(),
                config.lifetime().toString());
    }

    /** 43 characters that only a broker can compute. */
    String derive(String purpose, String content) {
        byte[] key = Base64.getDecoder().decode(image.get().cookieKey());
        return text(ScramMechanism.SCRAM_SHA_256.hmac(key, String.join("\n", scope, purpose, content)));
    }

    String sign(String purpose, String content) {
        return content + "." + derive(purpose, content);
    }

    /** The content; empty unless {@link #sign} has made the value for this purpose. */
    Optional<String> verify(String purpose, String value) {
        return Optional.of(value.substring(0, Math.max(0, value.lastIndexOf('.'))))
                .filter(content -> MessageDigest.isEqual(
                        sign(purpose, content).getBytes(StandardCharsets.UTF_8),
                        value.getBytes(StandardCharsets.UTF_8)));
    }

    static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
