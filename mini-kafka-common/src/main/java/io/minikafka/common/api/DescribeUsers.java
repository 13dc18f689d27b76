package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code describeUsers}: all users with their tokens. */
public final class DescribeUsers {
    private DescribeUsers() {}

    /** Has no params. */
    public static final class Request implements ApiRequest<Result> {
        static Request read(JsonObject in) {
            return new Request();
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_USERS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) {}
    }

    /** A mechanism with which a user can log in. */
    public static final class Credential implements ApiMessage {
        /** Such as {@code SCRAM-SHA-256}. */
        public final String mechanism;

        public final int iterations;

        public Credential(String mechanism, int iterations) {
            this.mechanism = mechanism;
            this.iterations = iterations;
        }

        static Credential read(JsonObject in) {
            return new Credential(in.string("mechanism"), in.int32("iterations"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("mechanism", mechanism);
            out.writeNumberField("iterations", iterations);
        }
    }

    /** A token, without what makes it one. */
    public static final class Token implements ApiMessage {
        public final String id;
        public final long createdMs;
        /** 0 if it never expires. */
        public final long expiresMs;

        public Token(String id, long createdMs, long expiresMs) {
            this.id = id;
            this.createdMs = createdMs;
            this.expiresMs = expiresMs;
        }

        static Token read(JsonObject in) {
            return new Token(in.string("id"), in.int64("createdMs"), in.int64("expiresMs"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("id", id);
            out.writeNumberField("createdMs", createdMs);
            out.writeNumberField("expiresMs", expiresMs);
        }
    }

    public static final class User implements ApiMessage {
        public final String name;
        /** Whether he may do everything. */
        public final boolean admin;

        public final long passwordChangedMs;
        public final List<Credential> credentials;
        public final List<Token> tokens;

        public User(
                String name, boolean admin, long passwordChangedMs, List<Credential> credentials, List<Token> tokens) {
            this.name = name;
            this.admin = admin;
            this.passwordChangedMs = passwordChangedMs;
            this.credentials = List.copyOf(credentials);
            this.tokens = List.copyOf(tokens);
        }

        static User read(JsonObject in) {
            return new User(
                    in.string("name"),
                    in.bool("admin", false),
                    in.int64("passwordChangedMs"),
                    in.list("credentials", Credential::read),
                    in.list("tokens", Token::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            out.writeBooleanField("admin", admin);
            out.writeNumberField("passwordChangedMs", passwordChangedMs);
            Lists.write(out, "credentials", credentials);
            Lists.write(out, "tokens", tokens);
        }
    }

    /** A user whose password is in the configuration of listeners of the broker that answers. It is not stored. */
    public static final class ConfiguredUser implements ApiMessage {
        public final String name;
        /** The names of the listeners at which the user can log in. */
        public final List<String> listeners;

        public ConfiguredUser(String name, List<String> listeners) {
            this.name = name;
            this.listeners = List.copyOf(listeners);
        }

        static ConfiguredUser read(JsonObject in) {
            return new ConfiguredUser(in.string("name"), in.strings("listeners"));
        }

        /** For messages, such as "the configuration of listener OUTSIDE". */
        public String origin() {
            return "the configuration of " + (listeners.size() == 1 ? "listener " : "listeners ")
                    + String.join(", ", listeners);
        }

        /** The message for a request that needs a stored user with this name. */
        public String refusal() {
            return "user " + name + " comes from " + origin() + ", and is not stored; such a user has no tokens, and to"
                    + " change or remove it, edit that configuration and restart the broker";
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            Lists.writeStrings(out, "listeners", listeners);
        }
    }

    /** In the order of their names. */
    public static final class Result implements ApiMessage {
        /** The stored users. */
        public final List<User> users;

        /** A name may be in both lists. */
        public final List<ConfiguredUser> configuredUsers;

        public Result(List<User> users) {
            this(users, List.of());
        }

        public Result(List<User> users, List<ConfiguredUser> configuredUsers) {
            this.users = List.copyOf(users);
            this.configuredUsers = List.copyOf(configuredUsers);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("users", User::read), in.listOrEmpty("configuredUsers", ConfiguredUser::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "users", users);
            if (!configuredUsers.isEmpty()) {
                Lists.write(out, "configuredUsers", configuredUsers);
            }
        }
    }
}
