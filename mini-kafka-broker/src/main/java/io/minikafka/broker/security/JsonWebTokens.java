package io.minikafka.broker.security;

import io.minikafka.common.api.DescribeBroker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;

/**
 * Checks JSON web tokens (RFC 7519), with which an identity provider says who somebody is.
 *
 * <p>Threads: any.
 */
public final class JsonWebTokens {
    public static final Duration REFRESH_CHECK_INTERVAL = ProviderKeys.SHORTEST_INTERVAL;

    /** Only those with a pair of keys: whoever can check another token could also make one. */
    private static final String[] ALGORITHMS = {
        "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA"
    };

    private final JwtConfig config;
    private final InstantSource clock;
    private final ProviderKeys keys;
    private final TokenRefusals refusals;

    /** Whose token it is, until when, and whether that is the client to which it was issued. */
    record Owner(Identity user, long expiresMs, boolean isClient) {}

    /**
     * @param reader one thread, which gets the keys of the provider
     * @param patience how long a login waits for them
     */
    public JsonWebTokens(JwtConfig config, InstantSource clock, Executor reader, Duration patience) {
        this.config = config;
        this.clock = clock;
        this.keys = new ProviderKeys(config, clock, reader, patience);
        this.refusals = new TokenRefusals(config, List.of(ALGORITHMS));
    }

    /** Begins to read the keys if they are old or missing. Call it at startup, and then every {@link #REFRESH_CHECK_INTERVAL}. */
    public void refresh() {
        keys.refresh();
    }

    /** What is wrong with the keys, if anything. */
    public List<DescribeBroker.SecurityProblem> problems() {
        return keys.problem().stream().toList();
    }

    /** Whether no token can log in, because a wrong setup has kept the keys from being read. */
    boolean isUnusable() {
        return keys.isUnusable();
    }

    /**
     * Completes when {@link #ownerOf} can check the token: perhaps it has a new key. Fails with a {@link BrokerException} if that is
     * not possible now.
     */
    CompletableFuture<Void> prepare(String token) {
        try {
            return keys.ready(JsonWebStructure.fromCompactSerialization(token).getKeyIdHeaderValue());
        } catch (JoseException | ClassCastException e) { // it is no token, or the id of its key is no text
            return CompletableFuture.completedFuture(null);
        }
    }

    /** @throws BrokerException {@link ErrorCode#SASL_AUTHENTICATION_FAILED} if the token does not count */
    Owner ownerOf(String token) {
        JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(keys.keys());
        resolver.setDisambiguateWithVerifySignature(true); // a token without the id of its key may fit several
        JwtConsumerBuilder rules = new JwtConsumerBuilder()
                .setJwsAlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS)
                .setVerificationKeyResolver(resolver)
                .setRequireExpirationTime()
                .setEvaluationTime(NumericDate.fromMilliseconds(clock.millis()))
                .setAllowedClockSkewInSeconds(config.clockSkewSeconds());
        if (config.audience().isEmpty()) {
            rules.setSkipDefaultAudienceValidation();
        } else {
            rules.setExpectedAudience(false, config.audience().toArray(new String[0]));
        }
        if (!config.issuers().isEmpty()) {
            rules.setExpectedIssuers(true, config.issuers().toArray(new String[0]));
        }
        try {
            JwtClaims claims = rules.build().processToClaims(token);
            Map<String, Object> all = claims.getClaimsMap();
            checkClient(all);
            return new Owner(
                    userOf(all),
                    claims.getExpirationTime().getValueInMillis(),
                    config.claims().namesItsClient(all));
        } catch (InvalidJwtException e) {
            throw refusals.of(e);
        } catch (MalformedClaimException e) {
            throw refusals.of("its exp is no number");
        }
    }

    /** The access tokens of Cognito have their {@code client_id} in place of an audience. */
    private void checkClient(Map<String, Object> claims) {
        boolean lacksAudience = claims.get("aud") == null && !config.audience().isEmpty();
        if (lacksAudience
                && !(claims.get("client_id") instanceof String id
                        && config.audience().contains(id))) {
            throw refusals.ofAudience(claims);
        }
        List<?> issuedTo = IdentityClaims.clientsOf(claims);
        if (!config.clients().isEmpty() && config.clients().stream().noneMatch(issuedTo::contains)) {
            throw refusals.of(
                    "it was issued to another client",
                    "that is " + TokenRefusals.shown(issuedTo) + ", and " + JwtConfig.CLIENTS.name() + " is "
                            + config.clients());
        }
    }

    BrokerException nameIsTaken(Identity user) {
        return refusals.of(
                TokenRefusals.TAKEN + "; " + TokenRefusals.TAKEN_REMEDY,
                "it is for " + TokenRefusals.shown(user.principal()));
    }

    private Identity userOf(Map<String, Object> claims) {
        try {
            return config.claims().read(claims);
        } catch (BrokerException e) {
            throw refusals.ofOwner(e.getMessage(), claims);
        }
    }
}
