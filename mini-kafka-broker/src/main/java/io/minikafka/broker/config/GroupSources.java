package io.minikafka.broker.config;

import io.minikafka.broker.security.IdentityClaims;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.broker.security.OidcConfig;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.api.DescribeBroker.SecurityProblem;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether the users of this broker have groups.
 *
 * @param hasGroups whether a setting names the claim with groups, for any listener
 * @param listenersWithout those that accept JSON web tokens or single sign-on, and ignore their groups
 */
public record GroupSources(boolean hasGroups, List<String> listenersWithout) {
    public static GroupSources of(BrokerConfig config) {
        return new GroupSources(
                config.listeners().all().stream()
                                .flatMap(listener -> claimsAt(listener.sasl()))
                                .anyMatch(claims -> claims.groupsClaim().isPresent())
                        || !config.settings()
                                .given()
                                .getOrDefault(JwtConfig.GROUPS_CLAIM.name(), "")
                                .isBlank(),
                config.listeners().all().stream()
                        .map(ListenerConfig::sasl)
                        .filter(sasl -> claimsAt(sasl)
                                .anyMatch(claims -> claims.groupsClaim().isEmpty()))
                        .map(sasl -> sasl.listener())
                        .toList());
    }

    private static Stream<IdentityClaims> claimsAt(SaslConfig sasl) {
        return Stream.concat(
                sasl.provider().map(JwtConfig::claims).stream(), sasl.signOn().map(OidcConfig::claims).stream());
    }

    /**
     * For a broker whose ACLs or super users name groups: says where that has no effect.
     *
     * @param seen the groups of recent logins
     */
    public List<SecurityProblem> problems(SecurityImage image, Set<String> seen) {
        Stream<SecurityProblem> misspelt = image.acls().stream()
                .filter(acl -> acl.isForGroup() && !seen.contains(acl.principal))
                .map(acl -> acl.principal)
                .distinct()
                .sorted()
                .filter(group -> seen.contains(withOtherSlash(group)))
                .map(group -> new SecurityProblem(
                        "groups",
                        "an ACL names " + group + ", but tokens have " + withOtherSlash(group),
                        "name the group as the tokens do",
                        true));
        return Stream.concat(problemsOfSettings(image).stream(), misspelt).toList();
    }

    /** Keycloak sends either paths or names. */
    private static String withOtherSlash(String group) {
        String name = group.substring(Acl.GROUP.length());
        return Acl.group(name.startsWith("/") ? name.substring(1) : "/" + name);
    }

    private List<SecurityProblem> problemsOfSettings(SecurityImage image) {
        String remedy = "set " + JwtConfig.GROUPS_CLAIM.name() + " to the claim with the groups, on each broker";
        if (!hasGroups) {
            return List.of(new SecurityProblem(
                    "groups", "ACLs or super.users name groups, but no user has any on this broker", remedy, true));
        }
        boolean denies =
                image.acls().stream().anyMatch(acl -> acl.isForGroup() && acl.permission == AclPermission.DENY);
        return denies && !listenersWithout.isEmpty()
                ? List.of(new SecurityProblem(
                        "groups",
                        "the deny ACLs of groups do not apply to tokens on the listeners " + listenersWithout,
                        remedy,
                        true))
                : List.of();
    }
}
