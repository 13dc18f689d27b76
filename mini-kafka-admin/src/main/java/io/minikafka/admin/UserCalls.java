package io.minikafka.admin;

import io.minikafka.common.api.ChangePassword;
import io.minikafka.common.api.CreateToken;
import io.minikafka.common.api.DeleteToken;
import io.minikafka.common.api.DeleteUser;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.api.NewPassword;
import io.minikafka.common.config.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The requests about users. Any broker answers them. For any thread. */
final class UserCalls {
    /** The most that the broker accepts. */
    private static final long MAX_LIFETIME_MS = Long.MAX_VALUE / 2;

    private final AdminCalls calls;

    UserCalls(AdminCalls calls) {
        this.calls = calls;
    }

    CompletableFuture<List<UserDescription>> list() {
        return calls.call("listing users", new DescribeUsers.Request())
                .thenApply(result -> Values.list(result.users, UserDescription::new));
    }

    CompletableFuture<Optional<String>> create(NewUser user) {
        return calls.call("adding user " + user.name(), user.request()).thenApply(UserCalls::password);
    }

    CompletableFuture<Optional<String>> changePassword(String user, Optional<String> chosen) {
        return calls.call("changing the password of " + user, new ChangePassword.Request(user, chosen.map(Secret::new)))
                .thenApply(UserCalls::password);
    }

    private static Optional<String> password(NewPassword result) {
        return result.password.map(Secret::value);
    }

    CompletableFuture<Void> delete(String user) {
        return calls.call("removing user " + user, new DeleteUser.Request(user)).thenApply(result -> null);
    }

    CompletableFuture<NewToken> createToken(String user, Duration lifetime) {
        if (lifetime.isNegative()) {
            throw new IllegalArgumentException("the lifetime is " + lifetime + "; allowed: 0 for ever, or longer");
        }
        long limitedMs = Math.min(MAX_LIFETIME_MS, TimeUnit.MILLISECONDS.convert(lifetime));
        long lifetimeMs = lifetime.isZero() ? 0 : Math.max(1, limitedMs); // 0 ms would mean for ever
        return calls.call("creating a token for " + user, new CreateToken.Request(user, lifetimeMs))
                .thenApply(NewToken::new);
    }

    CompletableFuture<Void> deleteToken(String id) {
        return calls.call("removing token " + id, new DeleteToken.Request(id)).thenApply(result -> null);
    }
}
