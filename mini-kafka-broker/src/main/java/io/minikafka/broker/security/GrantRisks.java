package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckAccessChange.Risk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where a change gives more than it seems to: all access, or something to the next user of a name.
 *
 * @param refusals empty without ACLs
 * @param hasUnstoredUsers whether the configuration, certificates or an identity provider name users
 */
public record GrantRisks(SecurityConfig config, Optional<Refusals> refusals, boolean hasUnstoredUsers) {
    public List<Risk> of(CheckAccessChange.Request change, SecurityImage before, SecurityImage after) {
        List<Risk> risks = new ArrayList<>();
        Set<String> remaining = change.explainFor
                .map(users -> Set.copyOf(users.names))
                .orElse(after.users().keySet());
        for (Acl acl : change.createAcls) {
            String name = UserNames.read(acl.principal);
            boolean isStored =
                    config.hasLogins() && !acl.isForGroup() && before.users().containsKey(name);
            boolean isKnown = isStored || refusals.stream().anyMatch(known -> known.wasRemoved(acl.principal));
            if (acl.permission == AclPermission.ALLOW && isKnown && !remaining.contains(name)) {
                String message = "user " + name + (isStored ? " would be" : " was")
                        + " removed, and whoever has that name next would get the ACL";
                risks.add(new Risk(Risk.REMOVED_USER, !hasUnstoredUsers, message, Optional.empty(), Optional.of(acl)));
            }
            if (decidesAllAccess(acl, AclPermission.ALLOW)) {
                risks.add(allAccess(acl, acl.principal, ""));
            }
        }
        boolean isOpen =
                config.allowsWithoutAcls() && after.acls().stream().noneMatch(acl -> acl.type == ResourceType.CLUSTER);
        boolean hasAllow = after.acls().stream().anyMatch(acl -> decidesAllAccess(acl, AclPermission.ALLOW));
        for (Acl acl : change.deleteAcls) {
            boolean isDeny =
                    decidesAllAccess(acl, AclPermission.DENY) && before.acls().contains(AclCheck.checked(acl));
            if (isOpen && acl.type == ResourceType.CLUSTER) {
                risks.add(allAccess(acl, Acl.EVERYBODY, ", because the cluster has no ACL"));
            } else if (hasAllow && isDeny) {
                risks.add(allAccess(acl, acl.principal, ", if an ACL that allows that applies to them"));
            }
        }
        addLeftovers(change.deleteUsers, after, risks);
        return risks;
    }

    private static boolean decidesAllAccess(Acl acl, AclPermission permission) {
        return acl.type == ResourceType.CLUSTER
                && acl.permission == permission
                && Stream.of(AclOperation.ALTER, AclOperation.CLUSTER_ACTION).anyMatch(acl.operation::includes);
    }

    private static Risk allAccess(Acl acl, String principal, String condition) {
        String who = principal.equals(Acl.EVERYBODY) ? "every user" : UserNames.writePrincipal(principal);
        String message = who + " can then get every permission, and change the access of all others" + condition;
        return new Risk(Risk.ALL_ACCESS, false, message, Optional.empty(), Optional.of(acl));
    }

    private void addLeftovers(List<String> users, SecurityImage after, List<Risk> risks) {
        Set<String> limited =
                after.quotas().keySet().stream().map(QuotaEntity::user).collect(Collectors.toSet());
        Set<String> denied = after.acls().stream()
                .filter(acl -> acl.permission == AclPermission.DENY)
                .map(acl -> acl.principal)
                .collect(Collectors.toSet());
        for (String name : users) {
            String stays = " of " + name + " stays, and applies to the next user of that name";
            if (limited.contains(name)) {
                risks.add(new Risk(Risk.QUOTA_STAYS, false, "each quota" + stays, Optional.empty()));
            }
            if (denied.contains(Acl.principal(name))) {
                risks.add(new Risk(Risk.ACL_STAYS, false, "each deny ACL" + stays, Optional.empty()));
            }
            if (config.superUsers().contains(Acl.principal(name))) {
                risks.add(new Risk(Risk.SUPER_USER_STAYS, false, "the super.users entry" + stays, Optional.empty()));
            }
        }
    }
}
