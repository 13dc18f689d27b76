package io.minikafka.common.client;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.sasl.ScramMechanism;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.common.tls.ProviderTls;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Who a client is, and how it proves that. Immutable. Not for applications. */
public final class Credentials {
    private static final String PLAIN = "PLAIN";
    private static final String EXTENSION = "extension_";
    public static final String OAUTHBEARER = "OAUTHBEARER";

    private static final Key<String> MECHANISM = new Key<>(
            "sasl.mechanism",
            ScramMechanism.SCRAM_SHA_256.wireName,
            Parser.oneOf(
                    ScramMechanism.SCRAM_SHA_256.wireName, ScramMechanism.SCRAM_SHA_512.wireName, PLAIN, OAUTHBEARER),
            "SASL mechanism to authenticate with. PLAIN sends the password itself and is the mechanism for API tokens,"
                    + " and OAUTHBEARER sends a token from an identity provider");
    private static final Key<String> USER = new Key<>(
            "user",
            "",
            Parser.text(),
            "User name to authenticate with. Leave it unset if the broker needs no authentication");
    private static final Key<Secret> PASSWORD =
            new Key<>("password", "", Parser.secret(), "Password to authenticate with");
    private static final Key<Secret> JAAS = new Key<>(
            "sasl.jaas.config",
            "",
            Parser.secret(),
            "User name and password in the JAAS syntax of Apache Kafka's clients: MODULE required username=\"ann\" password=\"...\";");

    /** In the order of {@code docs/reference/settings.md}. */
    static final List<Key<?>> KEYS = Settings.keysOf(List.of(USER, PASSWORD, MECHANISM, JAAS), TokenSource.KEYS);

    private static final Key<String> PASSWORD_MECHANISM = new Key<>(
            MECHANISM.name(),
            MECHANISM.defaultText(),
            Parser.oneOf(ScramMechanism.SCRAM_SHA_256.wireName, ScramMechanism.SCRAM_SHA_512.wireName, PLAIN),
            "How the client logs in");

    /** For {@link #ofPassword}. */
    public static final List<Key<?>> PASSWORD_KEYS = List.of(USER, PASSWORD, PASSWORD_MECHANISM, JAAS);

    /** For {@link #ofInline}. */
    public static final List<Key<?>> INLINE_KEYS = KEYS.stream()
            .filter(key -> !key.equals(TokenSource.RETRIEVER) && !ClientCredentials.TIMEOUTS.contains(key))
            .collect(Collectors.toUnmodifiableList());

    private static final Pattern JAAS_OPTION = Pattern.compile(
            "([\\w.]+)\\s*=\\s*(?:\"((?:[^\"\\\\]|\\\\.)*)\"|'((?:[^'\\\\]|\\\\.)*)'|([^\\s;\"']+))", Pattern.DOTALL);

    /** Empty with {@link #OAUTHBEARER}: the token says who it is. */
    public final String user;

    /** Gives the password, or a token that may be new each time; that can take long. */
    public final Supplier<Secret> secret;

    public final String mechanism;

    /** SASL extensions (RFC 7628), each with its separator. Only Apache Kafka's brokers read them. */
    private final String extensions;

    /** Whether the password may be sent if there is no TLS. That takes both PLAIN and SASL_PLAINTEXT in the settings. */
    final boolean allowsReadablePassword;

    private Credentials(String user, Supplier<Secret> secret, String mechanism, Settings settings) {
        this.allowsReadablePassword = mechanism.equals(PLAIN) && ClientTls.needsLogin(settings);
        this.user = user;
        this.secret = secret;
        this.mechanism = mechanism;
        this.extensions = jaasOptions(settings.get(JAAS).value()).entrySet().stream()
                .filter(option -> option.getKey().startsWith(EXTENSION))
                .map(option -> option.getKey().substring(EXTENSION.length()) + "=" + option.getValue() + "\1")
                .collect(Collectors.joining());
    }

    /**
     * Reads the settings.
     *
     * @return empty if the client does not log in
     * @throws ConfigException if the protocol needs a login, and there is no user
     */
    static Optional<Credentials> of(Settings settings) {
        String mechanism = settings.get(MECHANISM);
        if (mechanism.equals(OAUTHBEARER)) {
            return Optional.of(new Credentials(
                    "", TokenSource.of(settings, jaasOptions(settings.get(JAAS).value())), mechanism, settings));
        }
        return withPassword(settings, mechanism);
    }

    /** The same for settings that may name no file and no class. */
    public static Optional<Credentials> ofInline(Settings settings) {
        if (!settings.get(MECHANISM).equals(OAUTHBEARER)) {
            for (Key<?> key : TokenSource.KEYS) {
                if (INLINE_KEYS.contains(key) && settings.isGiven(key)) {
                    throw new ConfigException(key.name() + " needs " + MECHANISM.name() + "=" + OAUTHBEARER);
                }
            }
            return withPassword(settings, settings.get(MECHANISM));
        }
        Map<String, String> options = jaasOptions(settings.get(JAAS).value());
        for (String name : options.keySet()) {
            if (ProviderTls.reads(name)
                    && ClientTls.INLINE_KEYS.stream().map(Key::name).noneMatch(name::equals)) {
                throw new ConfigException(
                        JAAS.name() + " has the option " + name + "; allowed: keys and certificates as PEM text");
            }
        }
        String url = settings.get(TokenSource.URL);
        if (!url.startsWith("https://") && !(TokenSource.namesProvider(settings) && TokenEndpoint.isListed(url))) {
            throw new ConfigException(TokenSource.URL.name() + " is \"" + TokenSource.shown(url)
                    + "\"; allowed: https://…, and an http://… that the broker's -D" + TokenEndpoint.ALLOWED_URLS
                    + " lists");
        }
        return Optional.of(new Credentials(
                "", new ClientCredentials(settings, options, false, System::currentTimeMillis), OAUTHBEARER, settings));
    }

    /** A broker has refused the login, so the next one needs a new token. */
    public void refused() {
        if (secret instanceof ClientCredentials) {
            ((ClientCredentials) secret).discardToken();
        }
    }

    /** The only message of a login with PLAIN or OAUTHBEARER. It comes from another thread, because an identity provider may take long. */
    public CompletableFuture<byte[]> message() {
        return CompletableFuture.supplyAsync(secret)
                .thenApply(given -> (mechanism.equals(OAUTHBEARER)
                                ? "n,,\1auth=Bearer " + given.value() + "\1" + extensions + "\1"
                                : "\0" + user + "\0" + given.value())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** The same for a client that has no tokens. */
    public static Optional<Credentials> ofPassword(Settings settings) {
        return withPassword(settings, settings.get(PASSWORD_MECHANISM));
    }

    private static Optional<Credentials> withPassword(Settings settings, String mechanism) {
        if (!settings.get(USER).isEmpty()) {
            return Optional.of(new Credentials(settings.get(USER), () -> settings.get(PASSWORD), mechanism, settings));
        }
        Map<String, String> options = jaasOptions(settings.get(JAAS).value());
        if (options.containsKey("username") && options.containsKey("password")) {
            Secret password = new Secret(options.get("password"));
            return Optional.of(new Credentials(options.get("username"), () -> password, mechanism, settings));
        }
        if (ClientTls.needsLogin(settings) || !options.isEmpty()) {
            throw new ConfigException("there is no user to log in as; set " + USER.name() + " and " + PASSWORD.name()
                    + ", or username and password in " + JAAS.name());
        }
        return Optional.empty();
    }

    /** The options in the value of {@code sasl.jaas.config}. */
    public static Map<String, String> jaasOptions(String text) {
        Map<String, String> options = new HashMap<>();
        Matcher matcher = JAAS_OPTION.matcher(text);
        while (matcher.find()) {
            String quoted = matcher.group(2) == null ? matcher.group(3) : matcher.group(2);
            options.put(matcher.group(1), quoted == null ? matcher.group(4) : quoted.replaceAll("(?s)\\\\(.)", "$1"));
        }
        return options;
    }
}
