package io.minikafka.broker.security;

import io.minikafka.broker.security.IdentityClaims.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads a user's groups from a token. It refuses a token that may not have all of them, because an ACL that denies could be missed.
 *
 * @param name of the claim; a dot may lead into a nested object
 */
public record GroupsClaim(String name) {
    static final int MAX_GROUPS = 1000;
    static final int MAX_BYTES = 16 << 10;
    public static final String LIMITS = MAX_GROUPS + " groups whose names have " + MAX_BYTES + " bytes in all";

    private static final String FEWER = "let the identity provider send only the groups that ACLs name";

    List<String> read(Map<String, Object> claims, UnaryOperator<String> naming) {
        if (isElsewhere(claims)) {
            throw new Refusal(
                    "the identity provider has left out its claim " + name
                            + ", as Entra ID does for a user with too many groups",
                    FEWER + ", or use roles");
        }
        Object claim = find(claims, name);
        if (claim == null && isOfApplication(claims)) {
            return List.of();
        }
        if (claim == null) {
            throw new Refusal(
                    "it has no claim " + name + ", which " + JwtConfig.GROUPS_CLAIM.name() + " names",
                    "let the identity provider add the claim, request its scope (often groups), and give each user at least one group,"
                            + " because providers omit an empty claim");
        }
        List<String> groups = new ArrayList<>();
        for (Object element : claim instanceof List<?> list ? list : List.of(claim)) {
            if (!(element instanceof String group)) {
                throw new Refusal(
                        "its claim " + name + " is neither a text nor a list of texts",
                        "correct " + JwtConfig.GROUPS_CLAIM.name() + ", with a dot before the name of a nested claim");
            }
            groups.add(group);
        }
        return withParents(groups)
                .flatMap(all -> withParents(all.stream().map(naming).toList())) // prefixes count towards the limits
                .orElseThrow(
                        () -> new Refusal("its claim " + name + " is too large", "allowed: " + LIMITS + "; " + FEWER));
    }

    /** Whether its subject is the client itself, in the words of RFC 9068 and Cognito, Okta, Entra ID or Auth0. */
    static boolean isOfApplication(Map<String, Object> claims) {
        return claims.get("sub") instanceof String subject
                && !IdentityClaims.isOfOktaUser(claims)
                && Stream.of("client_id", "cid", "oid", "azp")
                        .map(claims::get)
                        .anyMatch(id -> id != null && (subject.equals(id) || subject.equals(id + "@clients")));
    }

    /**
     * Adds the parents of each path such as {@code /contractors/agency}. Keycloak lists only the subgroup, and a deny for
     * {@code /contractors} would miss its members. Empty if the result would exceed the {@link #LIMITS}.
     */
    public static Optional<List<String>> withParents(List<String> names) {
        Set<String> all = new LinkedHashSet<>();
        int bytes = 0;
        for (String name : names) {
            for (String group = name; group != null && all.add(group); group = parentOf(group)) {
                bytes += group.getBytes(StandardCharsets.UTF_8).length;
                if (all.size() > MAX_GROUPS || bytes > MAX_BYTES) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(List.copyOf(all));
    }

    /** Null if it has none. Keycloak can write a slash within a name as {@code ~/}. */
    private static String parentOf(String group) {
        int slash = group.startsWith("/") ? group.lastIndexOf('/') : 0;
        while (slash > 0 && group.charAt(slash - 1) == '~') {
            slash = group.lastIndexOf('/', slash - 1);
        }
        return slash > 0 ? group.substring(0, slash) : null;
    }

    /** Whether the token refers to another source (OpenID Connect Core, 5.6.2), or only says that there are groups. */
    private boolean isElsewhere(Map<String, Object> claims) {
        boolean isDistributed = claims.get("_claim_names") instanceof Map<?, ?> names
                && names.keySet().stream().anyMatch(other -> (name + ".").startsWith(other + "."));
        return isDistributed || (name.equals("groups") && "true".equals(String.valueOf(claims.get("hasgroups"))));
    }

    /** Returns null if there is no such claim. Names may contain dots themselves, as URLs do, so the longest one is tried first. */
    static Object find(Map<?, ?> claims, String path) {
        Object found = claims.get(path);
        for (int dot = path.lastIndexOf('.'); found == null && dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                found = find(nested, path.substring(dot + 1));
            }
        }
        return found;
    }
}
