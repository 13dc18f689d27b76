package io.minikafka.common.client;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Where a client gets its token for OAUTHBEARER. Each login asks again, because tokens expire. */
final class TokenSource {
    private static final Key<String> URL = new Key<>(
            "sasl.oauthbearer.token.endpoint.url",
            "",
            Parser.text(),
            "URL of a file that contains the JSON web token for OAUTHBEARER, for example file:///run/secrets/token."
                    + " The client reads the file each time it authenticates");
    private static final Key<String> RETRIEVER = new Key<>(
            "sasl.oauthbearer.jwt.retriever.class",
            "",
            Parser.text(),
            "Class that implements java.util.function.Supplier and returns the JSON web token for OAUTHBEARER, as an"
                    + " alternative to a token file. It is called for each authentication and may block");

    /** In the order of {@code docs/reference/settings.md}. */
    static final List<Key<?>> KEYS = List.of(URL, RETRIEVER);

    /** These classes of Kafka read the file of {@link #URL}, as this client does without a class. */
    private static final List<String> KAFKA_RETRIEVERS = List.of(
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever",
            "org.apache.kafka.common.security.oauthbearer.FileJwtRetriever");

    private TokenSource() {}

    /** @throws ConfigException if the settings name neither a class nor a file */
    static Supplier<Secret> of(Settings settings) {
        String className = settings.get(RETRIEVER);
        if (!className.isEmpty() && !KAFKA_RETRIEVERS.contains(className)) {
            Supplier<?> retriever = Plugin.create(RETRIEVER.name(), className, Supplier.class);
            return () -> retrieve(retriever);
        }
        Path file = file(settings.get(URL));
        return () -> read(file);
    }

    /** An identity provider that does not answer now may answer later. */
    private static Secret retrieve(Supplier<?> retriever) {
        try {
            return new Secret(
                    Objects.requireNonNull(retriever.get(), "it returned null").toString());
        } catch (RuntimeException e) {
            throw new BrokerException(
                    ErrorCode.NETWORK_EXCEPTION,
                    "there is no token from " + retriever.getClass().getName() + ": " + e.getMessage(),
                    e);
        }
    }

    private static Path file(String url) {
        try {
            return Path.of(URI.create(url));
        } catch (RuntimeException e) { // another scheme, or no URL; its message may repeat the secrets
            String shown = url.replaceFirst("(?s)//.*@", "//[hidden]@").replaceFirst("(?s)\\?.*", "?[hidden]");
            throw new ConfigException(
                    URL.name() + " is \"" + shown + "\"; allowed: the URL of a file, such as file:///run/secrets/token."
                            + " A class that asks an identity provider can be set with " + RETRIEVER.name());
        }
    }

    private static Secret read(Path file) {
        try {
            return new Secret(UserText.read(file).strip());
        } catch (IOException e) {
            throw new BrokerException(
                    ErrorCode.SASL_AUTHENTICATION_FAILED,
                    "the token cannot be read from " + file + ": " + e.getMessage(),
                    e);
        }
    }
}
