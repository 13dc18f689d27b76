package io.minikafka.broker.security;

import io.minikafka.common.sasl.ScramMechanism;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A login with SCRAM, which takes two tokens. */
final class ScramLogin implements SaslLogin {
    private final ScramMechanism mechanism;
    private final Supplier<SecurityImage> image;
    private final SecurityImage begun;
    private final ScramServer server;
    private final LoginAttempts attempts;
    private final String host;
    private final SaslConfig sasl;
    private final Logins logins;

    /** @param image the users of this moment */
    ScramLogin(
            ScramMechanism mechanism,
            Supplier<SecurityImage> image,
            SaslConfig sasl,
            String nonce,
            LoginAttempts attempts,
            String host,
            Logins logins) {
        this.mechanism = mechanism;
        this.image = image;
        this.begun = image.get();
        this.sasl = sasl;
        this.server = new ScramServer(mechanism, this::credential, nonce);
        this.attempts = attempts;
        this.host = host;
        this.logins = logins;
    }

    @Override
    public CompletableFuture<Answer> next(byte[] token) {
        if (server.hasBegun()) {
            return attempts.run(
                    new LoginAttempts.Attempt(server.user(), host, mechanism.wireName), () -> finish(token));
        }
        return CompletableFuture.completedFuture(new Answer(server.challenge(token), Optional.empty()));
    }

    /** As with PLAIN, a user of the listener hides a stored one with the same name. */
    private ScramCredential credential(String name) {
        ScramCredential stored = Passwords.credential(begun, mechanism, name);
        return sasl.scramUsers().getOrDefault(name, Map.of()).getOrDefault(mechanism, stored);
    }

    private Answer finish(byte[] token) {
        byte[] proof = server.finish(token);
        if (sasl.scramUsers().containsKey(server.user())) {
            return new Answer(proof, Optional.of(logins.loginAtListener(server.user(), host, mechanism.wireName)));
        }
        UserImage user = image.get().users().get(server.user());
        UserImage before = begun.users().get(server.user());
        if (user == null || before == null || !user.credentials().equals(before.credentials())) {
            throw Passwords.wrong(); // he was removed, or has another password, since the login began
        }
        return new Answer(proof, Optional.of(logins.login(user, host, mechanism.wireName)));
    }
}
