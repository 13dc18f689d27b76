package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.error.BrokerException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A login with OAUTHBEARER (RFC 7628): one message that contains a JSON web token. */
record BearerLogin(Logins logins, JsonWebTokens provider, String host) implements SaslLogin {
    /** Possessive where a group is repeated: otherwise many fields would overflow the stack. */
    private static final Pattern MESSAGE = Pattern.compile(
            "n,(?:a=([^,\\x01]*))?,\\x01(?:(?!auth=)[^\\x01]++\\x01)*+auth=[Bb]earer +([^ \\x01]+)\\x01.*",
            Pattern.DOTALL);

    @Override
    public CompletableFuture<Answer> next(byte[] token) {
        Matcher message = MESSAGE.matcher(new String(token, StandardCharsets.UTF_8));
        if (!message.matches()) {
            return CompletableFuture.failedFuture(
                    LoginAttempts.refusal("OAUTHBEARER needs one message, as in RFC 7628"));
        }
        String authorizationId = message.group(1);
        return logins.withJwt(provider, message.group(2), host)
                .exceptionallyCompose(this::asFinal)
                .thenApply(login -> {
                    if (authorizationId != null && !login.access().principal().equals(Acl.principal(authorizationId))) {
                        throw LoginAttempts.refusal("the token belongs to another user than the authorization id");
                    }
                    return new Answer(new byte[0], Optional.of(login));
                });
    }

    /** Clients repeat a login with a retriable error until they time out, which would hide a setup that has never worked. */
    private CompletableFuture<Login> asFinal(Throwable failure) {
        return CompletableFuture.failedFuture(
                provider.isUnusable()
                        ? LoginAttempts.refusal(BrokerException.of(failure).getMessage())
                        : failure);
    }
}
