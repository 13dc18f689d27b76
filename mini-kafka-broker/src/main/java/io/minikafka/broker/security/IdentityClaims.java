package io.minikafka.broker.security;

import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Which claims of a token say who its owner is.
 *
 * @param userClaims in the order in which they name the user
 * @param groupsClaim empty if users have no groups
 * @param prefixes by issuer: what precedes the names of its users and groups. It is empty, or ends with a colon
 */
public record IdentityClaims(List<String> userClaims, Optional<String> groupsClaim, Map<String, String> prefixes) {
    private static final String EMAIL = "email";
    private static final String VERIFIED = "email_verified";
    private static final String SERVICE_ACCOUNT = "service-account-";
    private static final List<String> BY_SCOPE =
            List.of("preferred_username", EMAIL, "name", "nickname", "phone_number", "upn", "oid");

    /** Reads them from the settings of {@link JwtConfig#KEYS}. */
    public static IdentityClaims of(Settings s) {
        String groups = s.get(JwtConfig.GROUPS_CLAIM).strip();
        Map<String, String> prefixes = new TreeMap<>(); // its text is signed, and must be the same on all brokers
        for (String entry : s.get(JwtConfig.PREFIXES)) {
            String[] parts = entry.split("=", -1);
            prefixes.put(parts[0], parts[1].isEmpty() ? "" : parts[1] + ":");
        }
        return new IdentityClaims(
                s.get(JwtConfig.USER_CLAIM), groups.isEmpty() ? Optional.empty() : Optional.of(groups), prefixes);
    }

    /**
     * The claim that names the user of this token, which may lack it. A person could escape a deny ACL by requesting fewer scopes, so
     * only applications may skip such a claim, and Okta's access tokens, whose {@code sub} is the login.
     */
    String userClaimIn(Map<String, Object> claims) {
        boolean maySkip = GroupsClaim.isOfApplication(claims) || isOfOktaUser(claims);
        return userClaims.stream()
                .filter(name -> claims.get(name) != null || (BY_SCOPE.contains(name) && !maySkip))
                .findFirst()
                .orElse(userClaims.get(0));
    }

    static boolean isOfOktaUser(Map<String, Object> claims) {
        return claims.keySet().containsAll(List.of("uid", "cid"));
    }

    /** The client to which a token was issued. A token that does not say so is for that client alone, as ID tokens are. */
    static List<?> clientsOf(Map<String, Object> claims) {
        return Stream.of("azp", "client_id", "cid", "appid", "aud")
                .map(claims::get)
                .filter(Objects::nonNull)
                .findFirst()
                .<List<?>>map(claim -> claim instanceof List<?> list ? list : List.of(claim))
                .orElse(List.of());
    }

    /** Whether the owner of a token has the name of its client, and is no person by the claims of Okta and Cognito. */
    boolean namesItsClient(Map<String, Object> claims) {
        return clientsOf(claims).contains(claims.get(userClaimIn(claims)))
                && (claims.containsKey("token_use") ? GroupsClaim.isOfApplication(claims) : !isOfOktaUser(claims));
    }

    /** Whether further claims of the same user could not change the result of {@link #read}. */
    public boolean areAllIn(Map<String, Object> claims) {
        return claims.get(userClaims.get(0)) != null
                && (!userClaims.get(0).equals(EMAIL) || claims.containsKey(VERIFIED))
                && groupsClaim.stream().allMatch(name -> GroupsClaim.find(claims, name) != null);
    }

    /**
     * Returns the owner of a token.
     *
     * @param claims of a token that has been verified
     * @throws BrokerException {@link ErrorCode#SASL_AUTHENTICATION_FAILED} with a reason that contains nothing of the token
     */
    public Identity read(Map<String, Object> claims) {
        String userClaim = userClaimIn(claims);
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
        if (userClaim.equals(EMAIL) && !"true".equals(String.valueOf(claims.get(VERIFIED)))) {
            throw new Refusal(
                    "its " + VERIFIED + " is not true, so anybody may have entered its email",
                    "verify the address at the provider, or name another claim in " + JwtConfig.USER_CLAIM.name());
        }
        boolean isOfKeycloak = claims.containsKey("typ") && claims.containsKey("azp");
        if (isOfKeycloak
                && user.startsWith(SERVICE_ACCOUNT)
                && !user.equalsIgnoreCase(SERVICE_ACCOUNT + claims.get("azp"))) {
            throw new Refusal(
                    "its " + userClaim + " is that of another client's service account",
                    "rename the user at the provider");
        }
        UnaryOperator<String> naming = name -> withPrefix(String.valueOf(claims.get("iss")), name);
        Optional<List<String>> groups = groupsClaim.map(name -> new GroupsClaim(name).read(claims, naming));
        return Identity.of(naming.apply(user), groups.orElse(List.of()));
    }

    private String withPrefix(String issuer, String name) {
        String own = prefixes.getOrDefault(issuer, "");
        if (own.isEmpty() && prefixes.values().stream().anyMatch(other -> !other.isEmpty() && name.startsWith(other))) {
            throw new Refusal(
                    "its user or one of its groups begins with the prefix of another issuer",
                    "rename it at the provider, or change " + JwtConfig.PREFIXES.name());
        }
        return own + name;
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
