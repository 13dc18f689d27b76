package io.minikafka.broker.security;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** In a cluster whose brokers have a key: no user can act as one of them, not even who may do everything else. */
public record UsersOnly(Authorizer users) implements Authorizer {
    @Override
    public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
        return operation != AclOperation.CLUSTER_ACTION && users.allows(principal, host, operation, type, name);
    }

    @Override
    public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
        return operation != AclOperation.CLUSTER_ACTION && users.allowsAny(principal, host, operation, type);
    }

    @Override
    public boolean hasAcl(String principal, String host, AclOperation operation, ResourceType type, String name) {
        return users.hasAcl(principal, host, operation, type, name);
    }

    @Override
    public boolean exposes(String source, String copy) {
        return users.exposes(source, copy);
    }

    @Override
    public Set<String> deadLetterSources(String topic) {
        return users.deadLetterSources(topic);
    }

    @Override
    public boolean isAdmin(String principal) {
        return users.isAdmin(principal);
    }

    @Override
    public Authorizer withGroups(List<String> groups) {
        return new UsersOnly(users.withGroups(groups));
    }

    @Override
    public Optional<String> denyingGroup(
            String principal, String host, AclOperation operation, ResourceType type, String name) {
        return users.denyingGroup(principal, host, operation, type, name);
    }

    @Override
    public void allowed(String principal, String host, AclOperation operation, ResourceType type, String name) {
        users.allowed(principal, host, operation, type, name);
    }

    @Override
    public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {
        users.refused(principal, host, operation, type, name);
    }

    @Override
    public long version() {
        return users.version();
    }
}
