package io.minikafka.cli.setup;

import io.minikafka.cli.acls.AclOperations;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a set of ACLs allows to users who are no administrators. The broker can explain only the ACLs that it has stored. */
final class AccessRules {
    private final Map<Resource, Map<String, List<Acl>>> byResourceAndPrincipal = new HashMap<>();
    private final boolean allowsWithoutAcls;

    /** @param allowsWithoutAcls the broker's {@code allow.everyone.if.no.acl.found} */
    AccessRules(Collection<Acl> acls, boolean allowsWithoutAcls) {
        this.allowsWithoutAcls = allowsWithoutAcls;
        acls.forEach(acl -> byResourceAndPrincipal
                .computeIfAbsent(Resource.of(acl), resource -> new HashMap<>())
                .computeIfAbsent(acl.principal, principal -> new ArrayList<>())
                .add(acl));
    }

    /** Whether everybody may do everything with the resource, because it has no ACL. */
    boolean isOpen(Resource resource) {
        return allowsWithoutAcls && resource.covering().stream().noneMatch(byResourceAndPrincipal::containsKey);
    }

    boolean allows(Caller caller, AclOperation operation, Resource resource) {
        return allowed(caller.principal(), caller.groups(), caller.host(), resource)
                .contains(operation);
    }

    /**
     * For a prefix, the answer is that for its names which no narrower ACL matches.
     *
     * @param others further principals whose ACLs apply, such as the groups of a user
     */
    Set<AclOperation> allowed(String principal, List<String> others, String host, Resource resource) {
        List<String> principals = new ArrayList<>(List.of(principal, Acl.EVERYBODY));
        principals.addAll(others);
        Set<AclOperation> operations = resource.operations();
        if (isOpen(resource)) {
            return operations;
        }
        Set<AclOperation> allowed = EnumSet.noneOf(AclOperation.class);
        Set<AclOperation> denied = EnumSet.noneOf(AclOperation.class);
        for (Resource wider : resource.covering()) {
            Map<String, List<Acl>> byPrincipal = byResourceAndPrincipal.getOrDefault(wider, Map.of());
            for (String who : principals) {
                for (Acl acl : byPrincipal.getOrDefault(who, List.of())) {
                    if (acl.host.equals(Acl.ANY) || acl.host.equals(host)) {
                        operations.stream()
                                .filter(operation -> AclOperations.affects(acl, operation))
                                .forEach((acl.permission == AclPermission.ALLOW ? allowed : denied)::add);
                    }
                }
            }
        }
        allowed.removeAll(denied);
        return allowed;
    }
}
