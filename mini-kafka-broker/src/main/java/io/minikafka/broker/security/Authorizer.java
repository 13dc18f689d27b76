package io.minikafka.broker.security;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides who may do what. Any thread may ask. */
public interface Authorizer {
    /** Everybody may do everything: the broker has {@code authorization=off}. */
    Authorizer OFF = new Authorizer() {
        @Override
        public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
            return true;
        }

        @Override
        public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
            return true;
        }

        @Override
        public boolean isAdmin(String principal) {
            return true;
        }

        @Override
        public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {}

        @Override
        public long version() {
            return 0;
        }
    };

    /**
     * Whether somebody may do this.
     *
     * @param principal such as {@code User:ann}
     */
    boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name);

    /** Whether there can be a resource of this type for which {@link #allows} says yes. */
    boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type);

    /** Whether an ACL allows or forbids this. */
    default boolean hasAcl(String principal, String host, AclOperation operation, ResourceType type, String name) {
        return false;
    }

    /** Whether anybody may read the topic {@code copy} who may not read {@code source}. In doubt, it says yes. */
    default boolean exposes(String source, String copy) {
        return false;
    }

    /** The topics that a reader of this one must be allowed to read too. {@link Access} checks them. */
    default Set<String> deadLetterSources(String topic) {
        return Set.of();
    }

    /** Whether no ACL can keep the user from anything. */
    default boolean isAdmin(String principal) {
        return false;
    }

    /**
     * The authorizer for a user who belongs to these groups, and to no others.
     *
     * @param groups principals, such as {@code Group:payments}
     */
    default Authorizer withGroups(List<String> groups) {
        return this;
    }

    /** The group of the user whose ACL denies this, if there is one. */
    default Optional<String> denyingGroup(
            String principal, String host, AclOperation operation, ResourceType type, String name) {
        return Optional.empty();
    }

    /** Lets the audit log name the group that has allowed a change. To be called only for users with groups. */
    default void allowed(String principal, String host, AclOperation operation, ResourceType type, String name) {}

    /** Writes a refused request to the audit log. Not to be called for what is only left out of a list. */
    void refused(String principal, String host, AclOperation operation, ResourceType type, String name);

    /** Rises with each change of the permissions. */
    long version();
}
