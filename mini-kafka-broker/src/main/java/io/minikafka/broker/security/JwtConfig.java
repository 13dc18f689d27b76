package io.minikafka.broker.security;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Which JSON web tokens count as logins. The settings are those of Apache Kafka.
 *
 * @param keys where the public keys are with which tokens are signed
 * @param issuer empty for any
 * @param userClaim contains the name of the user
 */
public record JwtConfig(
        URI keys,
        Duration refreshInterval,
        Optional<String> issuer,
        List<String> audience,
        String userClaim,
        int clockSkewSeconds) {
    private static final Key<String> KEYS_URL = new Key<>(
            "sasl.oauthbearer.jwks.endpoint.url",
            "",
            Parser.text(),
            "URL of the identity provider's public keys (JWKS), as https://… or file:///…. Setting it lets clients"
                    + " authenticate with JSON web tokens");
    private static final Key<Long> REFRESH_MS = new Key<>(
            "sasl.oauthbearer.jwks.endpoint.refresh.ms",
            "3600000",
            Parser.int64(1, Long.MAX_VALUE),
            "How often the identity provider's keys are reloaded, in ms. A token with an unknown key also triggers a reload");
    private static final Key<List<String>> AUDIENCE = new Key<>(
            "sasl.oauthbearer.expected.audience",
            "",
            Parser.anyNumberOf(Parser.word()),
            "Accepted audiences. A token must name one of them, so that tokens issued for other services are rejected");
    private static final Key<String> ISSUER = new Key<>(
            "sasl.oauthbearer.expected.issuer",
            "",
            Parser.text(),
            "Issuer that a token must name. If unset, any issuer is accepted");
    private static final Key<String> USER_CLAIM = new Key<>(
            "sasl.oauthbearer.sub.claim.name", "sub", Parser.word(), "Token claim that contains the user name");
    private static final Key<Integer> SKEW_SECONDS = new Key<>(
            "sasl.oauthbearer.clock.skew.seconds",
            "30",
            Parser.int32(0, Integer.MAX_VALUE),
            "How far the clock of the issuer may differ from that of the broker, in seconds");

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = List.of(KEYS_URL, REFRESH_MS, AUDIENCE, ISSUER, USER_CLAIM, SKEW_SECONDS);

    /** Returns empty if there are no such tokens. */
    static Optional<JwtConfig> of(Settings s) {
        if (s.get(KEYS_URL).isEmpty()) {
            return Optional.empty();
        }
        URI url = URI.create(s.get(KEYS_URL));
        if (!List.of("https", "file").contains(String.valueOf(url.getScheme()))) {
            throw new ConfigException(KEYS_URL.name() + " is " + url + "; allowed: https://… and file:///…");
        }
        if (s.get(AUDIENCE).isEmpty()) {
            throw new ConfigException(KEYS_URL.name() + " needs " + AUDIENCE.name() + ": " + AUDIENCE.meaning());
        }
        return Optional.of(new JwtConfig(
                url,
                Duration.ofMillis(s.get(REFRESH_MS)),
                Optional.of(s.get(ISSUER)).filter(issuer -> !issuer.isEmpty()),
                s.get(AUDIENCE),
                s.get(USER_CLAIM),
                s.get(SKEW_SECONDS)));
    }
}
