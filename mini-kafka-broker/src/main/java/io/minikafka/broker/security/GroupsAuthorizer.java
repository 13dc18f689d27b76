package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ExplainAccess;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides for a user who has groups. The ACLs of the user and of all groups count together, so one that denies wins. Users without
 * groups do not come here.
 *
 * <p>Threads: any.
 *
 * @param groups principals, such as {@code Group:payments}
 */
record GroupsAuthorizer(AclAuthorizer users, List<String> groups, Audit audit) implements Authorizer {
    @Override
    public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
        AclIndex index = users.indexOf(type);
        Acl deciding = index.deciding(principal, groups, host, operation, name);
        return (deciding == null ? users.isOpen(index, name) : deciding.permission == AclPermission.ALLOW)
                || isAdmin(principal);
    }

    @Override
    public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
        AclIndex index = users.indexOf(type);
        return isAdmin(principal)
                || users.leavesNamesOpen(index)
                || index.examples(Stream.concat(Stream.of(principal), groups.stream()))
                        .anyMatch(name -> allows(principal, host, operation, type, name));
    }

    @Override
    public boolean hasAcl(String principal, String host, AclOperation operation, ResourceType type, String name) {
        return users.indexOf(type).deciding(principal, groups, host, operation, name) != null;
    }

    @Override
    public Set<String> deadLetterSources(String topic) {
        return users.deadLetterSources(topic);
    }

    @Override
    public boolean isAdmin(String principal) {
        return users.isAdmin(principal) || users.superGroup(groups).isPresent();
    }

    @Override
    public Authorizer withGroups(List<String> others) {
        return users.withGroups(others);
    }

    @Override
    public void allowed(String principal, String host, AclOperation operation, ResourceType type, String name) {
        if (operation == AclOperation.CREATE
                || operation == AclOperation.DELETE
                || operation == AclOperation.ALTER
                || operation == AclOperation.ALTER_CONFIGS) {
            users.explainAcls(principal, groups, host, operation, type, name)
                    .group
                    .ifPresent(group -> audit.allowed(principal, host, operation, type, name, group));
        }
    }

    @Override
    public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {
        audit.refused(principal, host, operation, type, name, denyingGroup(principal, host, operation, type, name));
    }

    @Override
    public Optional<String> denyingGroup(
            String principal, String host, AclOperation operation, ResourceType type, String name) {
        ExplainAccess.Result why = users.explainAcls(principal, groups, host, operation, type, name);
        return why.allowed ? Optional.empty() : why.group;
    }

    @Override
    public long version() {
        return users.version();
    }
}
