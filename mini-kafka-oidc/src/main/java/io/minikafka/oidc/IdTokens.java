package io.minikafka.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.util.DateUtils;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.minikafka.broker.security.OidcConfig;
import io.minikafka.broker.security.OidcProvider.Failure;
import java.net.URI;
import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
import java.util.Map;

/** Validates ID tokens (OpenID Connect Core 1.0, section 3.1.3.7). It reads the keys for each one, so a rotated key counts at once. */
record IdTokens(OidcConfig config, ProviderHttp http) {
    private static final String CHECK_CLIENT =
            "sign in again, or check " + OidcConfig.CLIENT_ID.name() + " and the clocks of broker and provider";

    /** Returns the claims. */
    Map<String, Object> verify(JWT token, String nonce, URI keysUrl) throws Failure {
        IDTokenValidator validator = new IDTokenValidator(
                new Issuer(config.issuer()), new ClientID(config.client().id()), algorithm(token), keys(keysUrl));
        validator.setMaxClockSkew(config.clockSkewSeconds());
        try {
            validator.validate(token, new Nonce(nonce));
            JWTClaimsSet claims = token.getJWTClaimsSet();
            checkParty(claims);
            checkNotBefore(claims);
            return claims.getClaims();
        } catch (BadJWTException | ParseException e) { // their messages name claims, but do not contain the token
            throw refusal(e.getMessage());
        } catch (BadJOSEException | JOSEException e) {
            throw Failure.refusal(
                    "the ID token is not signed with a key of the provider, or has the wrong type",
                    ProviderHttp.shown(e.getMessage()),
                    "sign in again, or check the provider's keys");
        }
    }

    /** Only those with a pair of keys. Nimbus needs a further library for EdDSA. */
    private static JWSAlgorithm algorithm(JWT token) throws Failure {
        if (token instanceof SignedJWT signed) {
            JWSAlgorithm algorithm = signed.getHeader().getAlgorithm();
            if (JWSAlgorithm.Family.RSA.contains(algorithm) || JWSAlgorithm.Family.EC.contains(algorithm)) {
                return algorithm;
            }
        }
        throw Failure.refusal(
                "the ID token's algorithm is "
                        + ProviderHttp.shown(token.getHeader().getAlgorithm()),
                "let the provider sign ID tokens with RSA or ECDSA, and not encrypt them");
    }

    private JWKSet keys(URI url) throws Failure {
        try {
            return JWKSet.parse(http.get(url, "its keys"));
        } catch (ParseException e) {
            throw Failure.refusal(
                    "the provider's jwks_uri is not a JSON web key set", url.toString(), "see the provider's log");
        }
    }

    /** Nimbus accepts a token that was issued to another client, if this one is among its audiences. */
    private void checkParty(JWTClaimsSet claims) throws Failure, ParseException {
        String party = claims.getStringClaim("azp");
        if (party == null
                ? claims.getAudience().size() > 1
                : !party.equals(config.client().id())) {
            throw refusal("its audience is " + claims.getAudience() + ", and its authorized party (azp) is "
                    + (party == null ? "missing" : party));
        }
    }

    private void checkNotBefore(JWTClaimsSet claims) throws Failure {
        Date notBefore = claims.getNotBeforeTime();
        if (notBefore != null && !DateUtils.isBefore(notBefore, Date.from(Instant.now()), config.clockSkewSeconds())) {
            throw refusal("it is not valid yet (nbf)");
        }
    }

    private static Failure refusal(String reason) {
        return Failure.refusal("the ID token is refused: " + ProviderHttp.shown(reason), CHECK_CLIENT);
    }
}
