package io.minikafka.broker.security;

import io.minikafka.common.client.TokenEndpoint;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ProviderTls;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Single sign-on for the console, with OpenID Connect. The claims, the clock skew and the truststore are those of the listener's
 * JSON web tokens, so a person has the same name and groups in the console and in commands.
 *
 * @param lifetime of a session
 */
public record OidcConfig(
        URI issuer, Client client, Duration lifetime, IdentityClaims claims, int clockSkewSeconds, ProviderTls tls) {

    public static final Key<String> ISSUER = new Key<>(
            "console.oidc.issuer",
            "",
            Parser.text(),
            "Issuer URL of an OpenID Connect provider. Setting it turns on single sign-on for the console");
    public static final Key<String> CLIENT_ID =
            new Key<>("console.oidc.client.id", "", Parser.text(), "Client id of the console at that provider");
    public static final Key<Secret> CLIENT_SECRET =
            new Key<>("console.oidc.client.secret", "", Parser.secret(), "Secret of that client");
    public static final Key<String> SCOPE = new Key<>(
            "console.oidc.scope",
            "profile",
            Parser.text(),
            "Scopes that the console requests in addition to openid, separated by spaces");
    private static final Key<Long> SESSION_MS = new Key<>(
            "console.oidc.session.ms",
            "900000",
            Parser.int64(1000, 43_200_000),
            "Lifetime of a console session after single sign-on, in ms. A user or group that is removed at the provider"
                    + " keeps its permissions for at most this time");

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = List.of(ISSUER, CLIENT_ID, CLIENT_SECRET, SCOPE, SESSION_MS);

    private static final String DISCOVERY = "/.well-known/openid-configuration";

    /** The console's registration at the provider. */
    public record Client(String id, String secret, String scope) {
        @Override
        public String toString() {
            return id;
        }
    }

    /**
     * Checks the settings, but does not ask the provider.
     *
     * @param s has {@link #KEYS} with an issuer, and {@link JwtConfig#KEYS}
     * @param tlsOptions as for {@link JwtConfig#of}
     */
    public static OidcConfig of(Settings s, Map<String, String> tlsOptions) {
        URI issuer = issuer(s.get(ISSUER));
        Client client = new Client(s.get(CLIENT_ID), s.get(CLIENT_SECRET).value(), s.get(SCOPE));
        if (client.id.isBlank() || client.secret.isBlank()) {
            throw new ConfigException(ISSUER.name() + " needs " + CLIENT_ID.name() + " and " + CLIENT_SECRET.name()
                    + "; register the console at the provider as a confidential client");
        }
        return new OidcConfig(
                issuer,
                client,
                Duration.ofMillis(s.get(SESSION_MS)),
                IdentityClaims.of(s),
                s.get(JwtConfig.SKEW_SECONDS),
                JwtConfig.tls(s, tlsOptions));
    }

    /** Whoever answers in the provider's place learns the secret, and can log in as anybody. */
    private static URI issuer(String text) {
        String problem =
                ISSUER.name() + " is " + text.replaceFirst("//[^/]*@", "//…@").replaceFirst("\\?.*", "?…");
        if (text.endsWith(DISCOVERY)) {
            throw new ConfigException(problem + "; allowed: that URL without " + DISCOVERY);
        }
        problem += "; allowed: https://… without a query, and an http://… that is on this machine or that -D"
                + TokenEndpoint.ALLOWED_URLS + " lists";
        if (!text.matches("https?://[^@/?#]+(/[^?#]*)?")) {
            throw new ConfigException(problem);
        }
        try {
            URI url = new URI(text).parseServerAuthority();
            if (url.getScheme().equals("https")
                    || url.getHost().matches("localhost|127\\.0\\.0\\.1|\\[::1]")
                    || TokenEndpoint.isListed(text)) {
                return url;
            }
            throw new ConfigException(problem);
        } catch (URISyntaxException e) {
            throw new ConfigException(problem + " (" + e.getReason() + ")", e);
        }
    }

    /** Where the provider describes itself. */
    public URI discoveryUrl() {
        return URI.create(issuer.toString().replaceFirst("/$", "") + DISCOVERY);
    }
}
