package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Map;
import java.util.Optional;

/**
 * Which claims of a token say who its owner is.
 *
 * @param groupsClaim empty if users have no groups
 */
public record IdentityClaims(String userClaim, Optional<String> groupsClaim) {
    /** Reads them from the settings of {@link JwtConfig#KEYS}. */
    public static IdentityClaims of(Settings s) {
        String groups = s.get(JwtConfig.GROUPS_CLAIM).strip();
        return new IdentityClaims(
                s.get(JwtConfig.USER_CLAIM), groups.isEmpty() ? Optional.empty() : Optional.of(groups));
    }

    /**
     * Returns the owner of a token.
     *
     * @param claims of a token that has been verified
     * @throws BrokerException {@link ErrorCode#SASL_AUTHENTICATION_FAILED} with a reason that contains nothing of the token
     */
    public Identity read(Map<String, Object> claims) {
        Object claim = claims.get(userClaim);
        if (claim != null && !(claim instanceof String)) {
            throw new Refusal("its " + userClaim + " is no text", "");
        }
        if (!(claim instanceof String user) || user.isBlank()) {
            throw new Refusal("it has no " + userClaim, "");
        }
        if (!LoginPolicy.isUserName(user)) {
            throw new Refusal("its " + userClaim + " is the name of clients that have not logged in", "");
        }
        return groupsClaim.isEmpty()
                ? new Identity(Acl.principal(user))
                : Identity.of(user, new GroupsClaim(groupsClaim.get()).read(claims));
    }

    /** Why the claims name nobody. The remedy may be empty. */
    static final class Refusal extends BrokerException {
        private static final long serialVersionUID = 1L;

        final String reason;
        final String remedy;

        Refusal(String reason, String remedy) {
            super(ErrorCode.SASL_AUTHENTICATION_FAILED, remedy.isEmpty() ? reason : reason + "; " + remedy);
            this.reason = reason;
            this.remedy = remedy;
        }
    }
}
