package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ExplainAccess;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides by ACLs, with Apache Kafka's rules.
 *
 * <p>Threads: the one that applies metadata calls {@link #update}; any thread may ask.
 */
public final class AclAuthorizer implements Authorizer {
    private record Permissions(
            long version,
            Set<Acl> acls,
            Set<String> admins,
            Map<ResourceType, AclIndex> indexes,
            Map<String, Set<String>> sources) {}

    private final Set<String> superUsers;
    private final boolean allowsWithoutAcls;
    private final Audit audit;
    private volatile Permissions permissions = new Permissions(0, Set.of(), Set.of(), index(Set.of()), Map.of());

    /**
     * @param superUsers principals, such as {@code User:ann}, who may do everything
     * @param allowsWithoutAcls whether everybody may do everything with a resource for which there is no ACL
     */
    public AclAuthorizer(Set<String> superUsers, boolean allowsWithoutAcls, Audit audit) {
        this.superUsers = Set.copyOf(superUsers);
        this.allowsWithoutAcls = allowsWithoutAcls;
        this.audit = audit;
    }

    /** From now on, these are the ACLs, the administrators, and the {@link #deadLetterSources} of all topics. */
    public void update(SecurityImage image, Map<String, Set<String>> sources) {
        Permissions before = permissions;
        Set<String> admins = image.users().values().stream()
                .filter(UserImage::admin)
                .map(UserImage::principal)
                .collect(Collectors.toUnmodifiableSet());
        boolean sameAcls = image.acls().equals(before.acls);
        if (!sameAcls || !admins.equals(before.admins) || !sources.equals(before.sources)) {
            Map<ResourceType, AclIndex> indexes = sameAcls ? before.indexes : index(image.acls());
            permissions = new Permissions(before.version + 1, image.acls(), admins, indexes, sources);
        }
    }

    /** An authorizer with the same settings, which decides as this one would after an {@link #update}. */
    AclAuthorizer with(SecurityImage image) {
        AclAuthorizer other = new AclAuthorizer(superUsers, allowsWithoutAcls, audit);
        other.update(image, permissions.sources);
        return other;
    }

    boolean allowsWithoutAcls() {
        return allowsWithoutAcls;
    }

    Set<String> superUsers() {
        return superUsers;
    }

    Optional<String> superGroup(List<String> groups) {
        return groups.stream().filter(superUsers::contains).findFirst();
    }

    private static Map<ResourceType, AclIndex> index(Set<Acl> acls) {
        Map<ResourceType, List<Acl>> byType = acls.stream().collect(Collectors.groupingBy(acl -> acl.type));
        Map<ResourceType, AclIndex> indexes = new EnumMap<>(ResourceType.class);
        for (ResourceType type : ResourceType.values()) {
            indexes.put(type, new AclIndex(byType.getOrDefault(type, List.of())));
        }
        return indexes;
    }

    @Override
    public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
        Permissions now = permissions;
        AclIndex index = now.indexes.get(type);
        return index.allows(principal, host, operation, name) || isAdmin(principal, now) || isOpen(index, name);
    }

    AclIndex indexOf(ResourceType type) {
        return permissions.indexes.get(type);
    }

    /** Whether everybody may use the resource, because it has no ACL. */
    boolean isOpen(AclIndex index, String name) {
        return allowsWithoutAcls && !index.hasAcls(name);
    }

    boolean leavesNamesOpen(AclIndex index) {
        return allowsWithoutAcls && index.leavesNames();
    }

    @Override
    public Authorizer withGroups(List<String> groups) {
        return groups.isEmpty() ? this : new GroupsAuthorizer(this, groups, audit);
    }

    @Override
    public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
        Permissions now = permissions;
        AclIndex index = now.indexes.get(type);
        return isAdmin(principal, now) || index.allowsAny(principal, host, operation) || leavesNamesOpen(index);
    }

    @Override
    public boolean hasAcl(String principal, String host, AclOperation operation, ResourceType type, String name) {
        return permissions.indexes.get(type).deciding(principal, host, operation, name) != null;
    }

    @Override
    public boolean exposes(String source, String copy) {
        AclIndex index = indexOf(ResourceType.TOPIC);
        List<Acl> readers = index.reading(copy, AclPermission.ALLOW);
        if (isOpen(index, source) || (readers.isEmpty() && !isOpen(index, copy))) {
            return false;
        }
        return isOpen(index, copy)
                || !covers(index.reading(source, AclPermission.ALLOW), readers)
                || !covers(index.reading(copy, AclPermission.DENY), index.reading(source, AclPermission.DENY));
    }

    /** Whether {@code wider} apply to each user and host that {@code acls} apply to. */
    private static boolean covers(List<Acl> wider, List<Acl> acls) {
        Set<List<String>> all =
                wider.stream().map(acl -> List.of(acl.principal, acl.host)).collect(Collectors.toSet());
        return acls.stream()
                .allMatch(acl -> Stream.of(acl.principal, Acl.EVERYBODY)
                        .anyMatch(who -> all.contains(List.of(who, acl.host)) || all.contains(List.of(who, Acl.ANY))));
    }

    @Override
    public Set<String> deadLetterSources(String topic) {
        return permissions.sources.getOrDefault(topic, Set.of());
    }

    @Override
    public boolean isAdmin(String principal) {
        return isAdmin(principal, permissions);
    }

    private boolean isAdmin(String principal, Permissions now) {
        return now.admins.contains(principal) || superUsers.contains(principal);
    }

    @Override
    public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {
        audit.refused(principal, host, operation, type, name, Optional.empty());
    }

    @Override
    public long version() {
        return permissions.version;
    }

    /** What {@link Access#allows} says for a user with groups, and why. */
    public ExplainAccess.Result explain(
            Identity user, String host, AclOperation operation, ResourceType type, String name) {
        Optional<String> hidden = new Access(user, host, this).hiddenSource(operation, type, name);
        ExplainAccess.Result why =
                explainAcls(user.principal(), user.groups(), host, operation, type, hidden.orElse(name));
        String reason = hidden.map(source -> "it has dead letters of topic " + source + ", and there ")
                .orElse("");
        return new ExplainAccess.Result(why.allowed, reason + why.reason, why.acl, why.decidedBy, why.group);
    }

    /** What {@link #allows} says, or that of {@link #withGroups}, and why. */
    ExplainAccess.Result explainAcls(
            String principal,
            List<String> groups,
            String host,
            AclOperation operation,
            ResourceType type,
            String name) {
        Permissions now = permissions;
        String exempt = isAdmin(principal, now) ? principal : superGroup(groups).orElse(null);
        if (exempt != null) {
            String role = superUsers.contains(exempt) ? " is one of the super.users" : " is an administrator";
            return new ExplainAccess.Result(
                    true, exempt + role, Optional.empty(), ExplainAccess.BY_ROLE, group(exempt));
        }
        AclIndex index = now.indexes.get(type);
        Acl deciding = index.deciding(principal, groups, host, operation, name);
        if (deciding != null) {
            boolean allowed = deciding.permission == AclPermission.ALLOW;
            Optional<String> group = group(deciding.principal);
            String reason = "an ACL" + group.map(" of "::concat).orElse("") + (allowed ? " allows it" : " forbids it");
            return new ExplainAccess.Result(allowed, reason, Optional.of(deciding), ExplainAccess.BY_ACL, group);
        }
        boolean isOpen = isOpen(index, name);
        String reason = isOpen ? "there is no ACL for it (allow.everyone.if.no.acl.found)" : "no ACL allows it";
        return new ExplainAccess.Result(isOpen, reason, Optional.empty(), ExplainAccess.BY_DEFAULT, Optional.empty());
    }

    private static Optional<String> group(String principal) {
        return principal.startsWith(Acl.GROUP) ? Optional.of(principal) : Optional.empty();
    }

    /** The groups whose ACLs match this resource. */
    public List<String> groupsWithAcls(ResourceType type, String name) {
        return indexOf(type)
                .principals(name)
                .filter(principal -> principal.startsWith(Acl.GROUP))
                .distinct()
                .sorted()
                .toList();
    }
}
