package io.minikafka.broker.security;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The session of a user who has signed in at the identity provider. It contains none of the provider's tokens. */
record SignOnCookie(Identity identity, long expiresMs) {
    /** Browsers drop a cookie of over 4 KB, and nginx by default refuses a response whose headers together have more. */
    static final int MAX_CHARS = 3300;

    private static final String PURPOSE = "session";

    /** The value of the cookie. It is compressed, so that more groups fit. */
    String signed(SignOnSigner signer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write((expiresMs + " " + identity.toText()).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen: it writes to memory
        }
        return signer.sign(PURPOSE, SignOnSigner.text(bytes.toByteArray()));
    }

    /** Empty if no broker of this cluster has signed it. Nothing else is decompressed. */
    static Optional<SignOnCookie> read(SignOnSigner signer, String value) {
        return signer.verify(PURPOSE, value).flatMap(SignOnCookie::parse);
    }

    private static Optional<SignOnCookie> parse(String content) {
        try (InputStream in = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getUrlDecoder().decode(content)))) {
            String[] parts = new String(in.readAllBytes(), StandardCharsets.UTF_8).split(" ", 2);
            return Identity.parse(parts[1]).map(identity -> new SignOnCookie(identity, Long.parseLong(parts[0])));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen: a broker has written it
        }
    }

    JsonWebTokens.Owner owner() {
        return new JsonWebTokens.Owner(identity, expiresMs, false);
    }
}
