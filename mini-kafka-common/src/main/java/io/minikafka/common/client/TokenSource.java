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
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Where a client gets its token for OAUTHBEARER. Each login asks again, because tokens expire. */
final class TokenSource {
    static final Key<String> URL = new Key<>(
            "sasl.oauthbearer.token.endpoint.url",
            "",
            Parser.text(),
            "For OAUTHBEARER, the identity provider's token endpoint, as https://…. Or a file that contains the JSON web"
                    + " token, such as file:///run/secrets/token, which the client reads each time it authenticates");
    static final Key<String> RETRIEVER = new Key<>(
            "sasl.oauthbearer.jwt.retriever.class",
            "",
            Parser.text(),
            "Class that implements java.util.function.Supplier and returns the JSON web token for OAUTHBEARER, as an"
                    + " alternative to a token file. It is called for each authentication and may block");

    /** In the order of {@code docs/reference/settings.md}. */
    static final List<Key<?>> KEYS = Settings.keysOf(List.of(URL, RETRIEVER), ClientCredentials.KEYS);

    /** These classes of Kafka use {@link #URL}, as this client does without a class. */
    private static final List<String> KAFKA_RETRIEVERS = List.of(
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever",
            "org.apache.kafka.common.security.oauthbearer.ClientCredentialsJwtRetriever",
            "org.apache.kafka.common.security.oauthbearer.FileJwtRetriever");

    private TokenSource() {}

    /**
     * @param options those of {@code sasl.jaas.config}
     * @throws ConfigException if the settings name no class, provider or file
     */
    static Supplier<Secret> of(Settings settings, Map<String, String> options) {
        String className = settings.get(RETRIEVER);
        if (!className.isEmpty() && !KAFKA_RETRIEVERS.contains(className)) {
            Supplier<?> retriever = Plugin.create(RETRIEVER.name(), className, Supplier.class);
            return () -> retrieve(retriever);
        }
        if (namesProvider(settings)) {
            return new ClientCredentials(settings, options, true, System::currentTimeMillis);
        }
        Path file = file(settings.get(URL));
        return () -> read(file);
    }

    static boolean namesProvider(Settings settings) {
        return settings.get(URL).matches("(?s)https?://.*");
    }

    /** The URL without its secrets. */
    static String shown(String url) {
        return url.replaceFirst("(?s)//.*@", "//[hidden]@").replaceFirst("(?s)\\?.*", "?[hidden]");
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
            throw new ConfigException(
                    URL.name() + " is \"" + shown(url) + "\"; allowed: the URL of an identity provider's token"
                            + " endpoint, or of a file, such as file:///run/secrets/token. A class that gets tokens can be set with "
                            + RETRIEVER.name());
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
