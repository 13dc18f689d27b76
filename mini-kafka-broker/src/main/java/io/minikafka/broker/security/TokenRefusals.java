package io.minikafka.broker.security;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.rpc.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.lang.InvalidKeyException;
import org.jose4j.lang.UnresolvableKeyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says why a JSON web token does not count. The client gets the reason. The log gets it once a minute, with what the token and the
 * settings say. The messages of jose4j are not used, because they contain the token.
 *
 * <p>Threads: any.
 */
final class TokenRefusals {
    static final String TAKEN = "its user name is that of a stored or listener user, or of an application";
    static final String TAKEN_REMEDY = "log in with that user's password, or have an administrator remove the user;"
            + " mini-kafka users remove NAME --keep-acls leaves the ACLs to the provider's user. A person with a client's id needs another name";

    private static final Logger LOG = LoggerFactory.getLogger(TokenRefusals.class);
    private static final int MAX_VALUE_CHARS = 200;

    private final JwtConfig config;
    private final List<String> algorithms;
    private final Map<String, OncePerMinute> logged = new ConcurrentHashMap<>(); // by reason, of which there are few

    TokenRefusals(JwtConfig config, List<String> algorithms) {
        this.config = config;
        this.algorithms = algorithms;
    }

    /** The token is valid, but does not say enough about its owner. The names of its claims help to correct a setting. */
    BrokerException ofOwner(String reason, Map<String, Object> claims) {
        String claim = config.claims().userClaimIn(claims);
        return of(
                reason,
                claim + " is " + shown(claims.get(claim)) + ", and its claims are "
                        + shown(String.join(" ", claims.keySet())));
    }

    /** @param reason contains nothing of the token */
    BrokerException of(String reason) {
        return of(reason, "");
    }

    BrokerException of(InvalidJwtException e) {
        JwtContext token = e.getJwtContext();
        if (token == null || token.getJoseObjects().isEmpty() || token.getJwtClaims() == null) {
            return of("it is no signed JSON web token");
        }
        JsonWebStructure signed = token.getJoseObjects().get(0);
        Object algorithm = signed.getObjectHeader("alg");
        if (!algorithms.contains(String.valueOf(algorithm))) {
            return of("its algorithm is not allowed", "alg is " + shown(algorithm) + "; allowed: " + algorithms);
        }
        String key = "kid is " + shown(signed.getObjectHeader("kid")) + ", and the keys are from " + config.shownUrl();
        if (e.getCause() instanceof UnresolvableKeyException || e.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)) {
            return of("no key of the identity provider has signed it", key);
        }
        if (e.getCause() instanceof InvalidKeyException) {
            return of("its key is too short, or does not fit its algorithm", key);
        }
        return ofClaims(e, token.getJwtClaims().getClaimsMap());
    }

    private BrokerException ofClaims(InvalidJwtException e, Map<String, Object> claims) {
        if (e.hasExpired()) {
            return of("it has expired", "exp is " + shown(claims.get("exp")));
        }
        if (e.hasErrorCode(ErrorCodes.EXPIRATION_MISSING)) {
            return of("it has no exp");
        }
        if (e.hasErrorCode(ErrorCodes.NOT_YET_VALID)) {
            return of("it is not valid yet", "nbf is " + shown(claims.get("nbf")));
        }
        if (e.hasErrorCode(ErrorCodes.AUDIENCE_INVALID)) {
            return ofAudience(claims);
        }
        if (e.hasErrorCode(ErrorCodes.ISSUER_INVALID) || e.hasErrorCode(ErrorCodes.ISSUER_MISSING)) {
            return of(
                    "it is from another issuer",
                    "iss is " + shown(claims.get("iss")) + ", and sasl.oauthbearer.expected.issuer is "
                            + config.issuers());
        }
        return of("one of its headers or claims is malformed");
    }

    BrokerException ofAudience(Map<String, Object> claims) {
        return of(
                "it is for another audience",
                "aud is " + shown(claims.get("aud")) + ", client_id is " + shown(claims.get("client_id"))
                        + ", and sasl.oauthbearer.expected.audience is " + config.audience());
    }

    BrokerException of(String reason, String details) {
        logged.computeIfAbsent(reason, first -> new OncePerMinute())
                .say(unsaid -> LOG.warn(
                        "A JSON web token is refused: {}{}{}",
                        reason,
                        details.isEmpty() ? "" : "; " + details,
                        OncePerMinute.more(unsaid, "more")));
        return LoginAttempts.refusal("the token does not count here: " + reason).with(ErrorDetail.LOGIN, "token");
    }

    /** Anybody can send a token, so its text is cut and quoted. */
    static String shown(Object value) {
        if (value == null) {
            return "missing";
        }
        String text = value.toString();
        return Json.text(out -> out.writeString(text.substring(0, Math.min(text.length(), MAX_VALUE_CHARS))));
    }
}
