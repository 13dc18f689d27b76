package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.client.TokenEndpoint;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.common.tls.ProviderTls;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which JSON web tokens count as logins. Most settings are those of Apache Kafka.
 *
 * @param keys where the public keys are with which tokens are signed
 * @param issuers empty for any
 * @param audience empty for any
 * @param clients to which tokens may be issued; empty for any
 */
public record JwtConfig(
        URI keys,
        Duration refreshInterval,
        List<String> issuers,
        List<String> audience,
        List<String> clients,
        IdentityClaims claims,
        int clockSkewSeconds,
        ProviderTls tls) {

    public static final Key<String> KEYS_URL = new Key<>(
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
    static final Key<List<String>> CLIENTS = new Key<>(
            "sasl.oauthbearer.expected.client.id",
            "",
            Parser.anyNumberOf(Parser.word()),
            "Accepted clients, for providers that give the audience to others too. If set, a token's azp, client_id, cid, appid or else aud must name one");
    private static final Key<Boolean> ANY_AUDIENCE = new Key<>(
            "sasl.oauthbearer.allow.unverified.audience",
            "false",
            Parser.bool(),
            "Whether sasl.oauthbearer.expected.audience may be unset. Tokens for any service, or for none, are then accepted");
    private static final Key<List<String>> ISSUER = new Key<>(
            "sasl.oauthbearer.expected.issuer",
            "",
            Parser.anyNumberOf(Parser.word()),
            "Accepted issuers. A token must have one of them as its claim iss, so that tokens of other tenants are rejected");
    private static final Key<Boolean> ANY_ISSUER = new Key<>(
            "sasl.oauthbearer.allow.unverified.issuer",
            "false",
            Parser.bool(),
            "Whether sasl.oauthbearer.expected.issuer may be unset. Tokens of any issuer with the same keys are then accepted");
    public static final Key<List<String>> PREFIXES = new Key<>(
            "sasl.oauthbearer.issuer.prefixes",
            "",
            Parser.anyNumberOf(new Parser<>("ISSUER= or ISSUER=PREFIX, of a-z, 0-9 and -", JwtConfig::prefixEntry)),
            "With several issuers, ISSUER=PREFIX for each. Its users and groups are named PREFIX:NAME, or NAME if the"
                    + " prefix is empty. Issuers with the same prefix share their users");
    public static final Key<List<String>> USER_CLAIM = new Key<>(
            "sasl.oauthbearer.sub.claim.name",
            "sub",
            Parser.listOf(Parser.word()),
            "Token claims that contain the user name. The first one that a token has is used, but a person cannot leave out a standard claim. The claim email needs email_verified");
    public static final Key<String> GROUPS_CLAIM = new Key<>(
            "sasl.oauthbearer.groups.claim.name",
            "",
            Parser.text(),
            "Token claim that contains the user's groups or roles, such as groups or realm_access.roles. ACLs and super.users"
                    + " name them as Group:NAME. If it is set, tokens of people without this claim are rejected");
    static final Key<Integer> SKEW_SECONDS = new Key<>(
            "sasl.oauthbearer.clock.skew.seconds",
            "30",
            Parser.int32(0, Integer.MAX_VALUE),
            "How far the clock of the issuer may differ from that of the broker, in seconds");
    static final Key<String> TRUSTSTORE = new Key<>(
            "sasl.oauthbearer.truststore.location",
            "",
            Parser.text(),
            "Truststore file with the certificate of the identity provider or of its CA. If unset, the broker uses Java's default truststore");
    private static final Key<Secret> TRUSTSTORE_PASSWORD = new Key<>(
            "sasl.oauthbearer.truststore.password",
            "",
            Parser.secret(),
            "Password of sasl.oauthbearer.truststore.location; not needed for PEM or JKS");

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = List.of(
            KEYS_URL,
            REFRESH_MS,
            AUDIENCE,
            CLIENTS,
            ANY_AUDIENCE,
            ISSUER,
            ANY_ISSUER,
            PREFIXES,
            USER_CLAIM,
            GROUPS_CLAIM,
            SKEW_SECONDS,
            TRUSTSTORE,
            TRUSTSTORE_PASSWORD);

    /**
     * Returns empty if there are no such tokens.
     *
     * @param tlsOptions the {@code ssl.} options of Kafka's login module, whose truststore overrides that of the settings
     */
    public static Optional<JwtConfig> of(Settings s, Map<String, String> tlsOptions) {
        if (s.get(KEYS_URL).isEmpty()) {
            return Optional.empty();
        }
        URI url = url(s.get(KEYS_URL));
        if (s.get(AUDIENCE).isEmpty() && !s.get(ANY_AUDIENCE)) {
            throw new ConfigException(KEYS_URL.name() + " needs " + AUDIENCE.name() + ": " + AUDIENCE.meaning()
                    + ". If the provider's tokens have no audience, list their client_id there, or set "
                    + ANY_AUDIENCE.name() + "=true");
        }
        if (s.get(AUDIENCE).isEmpty()
                && s.get(CLIENTS).isEmpty()
                && s.get(USER_CLAIM).size() > 1) {
            throw new ConfigException(USER_CLAIM.name() + " has several claims, so a person could have the name of an"
                    + " application; list the client ids of commands and applications in " + AUDIENCE.name());
        }
        if (s.get(ISSUER).isEmpty() && !(s.get(ANY_ISSUER) && s.get(PREFIXES).isEmpty())) {
            throw new ConfigException(KEYS_URL.name() + " needs " + ISSUER.name() + ": " + ISSUER.meaning()
                    + ". Copy the field issuer of the provider's /.well-known/openid-configuration");
        }
        return Optional.of(new JwtConfig(
                url,
                Duration.ofMillis(s.get(REFRESH_MS)),
                s.get(ISSUER),
                s.get(AUDIENCE),
                s.get(CLIENTS),
                IdentityClaims.of(s),
                s.get(SKEW_SECONDS),
                tls(s, tlsOptions)));
    }

    /** The principals that its clients could have. An audience is a client id at many providers. */
    Stream<String> principalsOfClients() {
        return (issuers.isEmpty() ? Stream.of("") : issuers.stream())
                .map(issuer -> claims.prefixes().getOrDefault(issuer, ""))
                .flatMap(prefix ->
                        Stream.concat(audience.stream(), clients.stream()).map(id -> Acl.principal(prefix + id)));
    }

    /** How the broker connects to the provider. */
    static ProviderTls tls(Settings s, Map<String, String> tlsOptions) {
        Map<String, String> tls = new HashMap<>(tlsOptions);
        if (!s.get(TRUSTSTORE).isEmpty()
                && tls.keySet().stream().noneMatch(name -> name.startsWith("ssl.truststore."))) {
            tls.put(ClientTls.TRUSTSTORE.name(), s.get(TRUSTSTORE));
            tls.put(
                    ClientTls.TRUSTSTORE_PASSWORD.name(),
                    s.get(TRUSTSTORE_PASSWORD).value());
        }
        return new ProviderTls(tls);
    }

    private static String prefixEntry(String text) {
        if (!text.matches("[^=]+=[a-z0-9-]*")) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    /** Whoever replaces the keys on their way can log in as anybody, so HTTP needs the consent that Kafka demands for each URL. */
    private static URI url(String text) {
        boolean isListed = TokenEndpoint.isListed(text);
        String problem = KEYS_URL.name() + " is " + text + "; allowed: https://…, file:///…, and an http://… that -D"
                + TokenEndpoint.ALLOWED_URLS + " lists";
        if (!text.matches(isListed ? "(https?|file):.*" : "(https|file):.*")) {
            throw new ConfigException(problem);
        }
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new ConfigException(problem + " (" + e.getReason() + ")", e);
        }
    }

    /** The URL of the keys without a password or a query, which may be a secret too. */
    String shownUrl() {
        return keys.toString().replaceFirst("\\?.*", "").replaceFirst("//[^/]*@", "//");
    }
}
