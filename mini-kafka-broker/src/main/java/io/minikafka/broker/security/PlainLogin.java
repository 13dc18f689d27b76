package io.minikafka.broker.security;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A login with PLAIN (RFC 4616): one token that contains user and password. */
record PlainLogin(Logins logins, SaslConfig sasl, String host) implements SaslLogin {
    @Override
    public CompletableFuture<Answer> next(byte[] token) {
        String[] parts = new String(token, StandardCharsets.UTF_8).split("\0", -1);
        if (parts.length != 3 || parts[1].isEmpty()) {
            return refusal("PLAIN needs one token: NUL, user, NUL, password");
        }
        if (!parts[0].isEmpty() && !parts[0].equals(parts[1])) {
            return refusal("nobody can act for another user: the authorization id must be empty, or the user");
        }
        return logins.withPassword(sasl, parts[1], parts[2], host)
                .thenApply(login -> new Answer(new byte[0], Optional.of(login)));
    }

    private static CompletableFuture<Answer> refusal(String message) {
        return CompletableFuture.failedFuture(LoginAttempts.refusal(message));
    }
}
