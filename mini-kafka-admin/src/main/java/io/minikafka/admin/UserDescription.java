package io.minikafka.admin;

import io.minikafka.common.api.DescribeUsers;
import java.time.Instant;
import java.util.List;

/** A user of the brokers. Immutable. */
public final class UserDescription {
    private final DescribeUsers.User user;
    private final List<TokenDescription> tokens;

    UserDescription(DescribeUsers.User user) {
        this.user = user;
        this.tokens = Values.list(user.tokens, TokenDescription::new);
    }

    public String name() {
        return user.name;
    }

    /** Whether he may do everything. */
    public boolean isAdmin() {
        return user.admin;
    }

    public Instant passwordChanged() {
        return Instant.ofEpochMilli(user.passwordChangedMs);
    }

    /** In the order in which they were created. */
    public List<TokenDescription> tokens() {
        return tokens;
    }

    @Override
    public String toString() {
        return user.name + (user.admin ? " (admin)" : "");
    }
}
