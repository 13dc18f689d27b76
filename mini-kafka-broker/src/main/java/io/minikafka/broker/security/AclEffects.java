package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who gains or loses access by each ACL of a change. It compares the authorizers before and after the whole change, so an ACL that
 * another one replaces has no effect. Not thread-safe.
 */
public final class AclEffects {
    private static final long MAX_STEPS = 20_000_000;

    private final AclAuthorizer before;
    private final AclAuthorizer after;
    private final Set<String> administrators = new HashSet<>();
    private final Set<String> principals = new TreeSet<>(
            Comparator.<String, Boolean>comparing(Acl.EVERYBODY::equals).thenComparing(Comparator.naturalOrder()));
    private final Map<String, Set<Resource>> resources = new HashMap<>(); // that the ACLs of each principal name
    private final Map<String, Set<String>> hosts = new HashMap<>(); // the same
    private long steps;

    /**
     * One name, or all names with a prefix.
     *
     * @param example as {@link AclIndex#example}
     */
    private record Resource(ResourceType type, String example) {
        static Resource of(Acl acl) {
            return new Resource(acl.type, acl.type == ResourceType.CLUSTER ? acl.name : AclIndex.example(acl));
        }

        boolean isPrefix() {
            return example.endsWith(AclIndex.UNUSED);
        }

        boolean covers(Resource other) {
            return isPrefix()
                    ? (type == other.type && other.example.regionMatches(0, example, 0, example.length() - 1))
                    : equals(other);
        }

        boolean isOpen(AclAuthorizer authorizer) {
            return authorizer.isOpen(authorizer.indexOf(type), example);
        }

        @Override
        public String toString() {
            return type == ResourceType.CLUSTER
                    ? "the cluster"
                    : Phrases.word(type) + " " + example.replace(AclIndex.UNUSED, Acl.ANY);
        }
    }

    private record Difference(boolean isLoss, Set<AclOperation> operations, Resource resource, String host) {
        boolean implies(Difference other) {
            return isLoss == other.isLoss
                    && resource.covers(other.resource)
                    && (host.equals(Acl.ANY) || host.equals(other.host))
                    && operations.containsAll(other.operations);
        }
    }

    public AclEffects(AclAuthorizer acls, SecurityImage before, SecurityImage after, CheckAccessChange.Users users) {
        this.before = acls.with(before);
        this.after = acls.with(after);
        users.administrators.forEach(user -> administrators.add(Acl.principal(user)));
        principals.add(Acl.EVERYBODY);
        users.names.forEach(user -> principals.add(Acl.principal(user)));
        Stream.concat(before.acls().stream(), after.acls().stream()).forEach(acl -> {
            principals.add(acl.principal);
            resources.computeIfAbsent(acl.principal, key -> new HashSet<>()).add(Resource.of(acl));
            hosts.computeIfAbsent(acl.principal, key -> new HashSet<>()).add(acl.host);
        });
    }

    /** One for each created ACL, and then for each deleted one. */
    public List<CheckAccessChange.AclEffect> of(CheckAccessChange.Request change, Access caller) {
        return Stream.concat(
                        change.createAcls.stream().map(acl -> of(AclCheck.checked(acl), true, caller)),
                        change.deleteAcls.stream().map(acl -> of(AclCheck.checked(acl), false, caller)))
                .toList();
    }

    private CheckAccessChange.AclEffect of(Acl acl, boolean isCreated, Access caller) {
        Resource resource = Resource.of(acl);
        boolean concernsAll = acl.principal.equals(Acl.EVERYBODY) || resource.isOpen(before) != resource.isOpen(after);
        Map<Difference, List<String>> users = new LinkedHashMap<>();
        for (String principal : concernsAll ? principals : Set.of(acl.principal)) {
            List<Difference> differences = differences(principal, acl, isCreated);
            if (!differences.isEmpty() && !administrators.contains(principal)) {
                differences.forEach(one ->
                        users.computeIfAbsent(one, key -> new ArrayList<>()).add(name(principal)));
            }
        }
        List<String> lines = new ArrayList<>();
        users.forEach((difference, names) -> lines.add(sentence(names, difference)));
        Acl letsCallerAlter = new AclIndex(List.of(acl))
                .deciding(caller.principal(), caller.identity().groups(), caller.host(), AclOperation.ALTER, acl.name);
        boolean keepsCaller = acl.type == ResourceType.CLUSTER
                && acl.permission == AclPermission.ALLOW
                && letsCallerAlter != null
                && resource.isOpen(isCreated ? before : after);
        return new CheckAccessChange.AclEffect(
                users.keySet().stream().anyMatch(Difference::isLoss), lines, keepsCaller);
    }

    private List<Difference> differences(String principal, Acl acl, boolean isCreated) {
        List<Difference> found = new ArrayList<>();
        List<String> partners = partners(principal, acl);
        for (Resource resource : within(Resource.of(acl), principal, partners)) {
            // The first ACL of an open resource takes it from all others, and the last one returns it.
            boolean isFirstOrLast = resource.isOpen(before) != resource.isOpen(after);
            boolean isLoss = isCreated == (isFirstOrLast || acl.permission == AclPermission.DENY);
            boolean concernsPrincipal = acl.principal.equals(principal) || acl.principal.equals(Acl.EVERYBODY);
            if (!isFirstOrLast && !concernsPrincipal) {
                continue;
            }
            for (String host :
                    isFirstOrLast || acl.host.equals(Acl.ANY) ? hosts(principal, partners) : List.of(acl.host)) {
                Set<AclOperation> operations = changed(isLoss, principal, List.of(), host, resource);
                partners.forEach(
                        partner -> operations.addAll(changed(isLoss, principal, List.of(partner), host, resource)));
                operations.removeIf(operation -> !isFirstOrLast && !acl.permission.affects(acl.operation, operation));
                Difference difference = new Difference(isLoss, operations, resource, host);
                if (!operations.isEmpty() && found.stream().noneMatch(wider -> step(wider.implies(difference)))) {
                    found.add(difference);
                }
            }
        }
        return found;
    }

    private Set<AclOperation> changed(
            boolean isLoss, String principal, List<String> others, String host, Resource resource) {
        Authorizer with = (isLoss ? before : after).withGroups(others);
        Authorizer without = (isLoss ? after : before).withGroups(others);
        Set<AclOperation> operations = resource.type.operations();
        operations.removeIf(operation -> !step(with.allows(principal, host, operation, resource.type, resource.example))
                || without.allows(principal, host, operation, resource.type, resource.example));
        return operations;
    }

    /** Counts a step of the work, which grows with the product of ACLs, principals and hosts. Returns its result. */
    private boolean step(boolean result) {
        if (++steps > MAX_STEPS) {
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION,
                    "explaining these ACLs takes more than " + MAX_STEPS + " steps; change fewer of them at once");
        }
        return result;
    }

    /** Any user may belong to any group. So a deny ACL also takes what a user has through a group, or a group's member otherwise. */
    private List<String> partners(String principal, Acl acl) {
        return acl.permission == AclPermission.DENY
                        && acl.principal.equals(principal)
                        && !principal.equals(Acl.EVERYBODY)
                ? resources.keySet().stream()
                        .filter(other -> step(acl.isForGroup() || other.startsWith(Acl.GROUP)))
                        .toList()
                : List.of();
    }

    private static Stream<String> related(String principal, List<String> partners) {
        return Stream.concat(Stream.of(principal, Acl.EVERYBODY), partners.stream());
    }

    /** The resource, and its parts for which the principal may have other permissions. */
    private List<Resource> within(Resource resource, String principal, List<String> partners) {
        if (!resource.isPrefix()) {
            return List.of(resource);
        }
        Stream<Resource> named = (before.allowsWithoutAcls()
                        ? resources.keySet().stream()
                        : related(principal, partners))
                .flatMap(who -> resources.getOrDefault(who, Set.of()).stream());
        return Stream.concat(Stream.of(resource), named.filter(part -> step(resource.covers(part))))
                .distinct()
                .sorted(Comparator.comparing((Resource part) -> part.example.replace(AclIndex.UNUSED, ""))
                        .thenComparing(part -> !part.isPrefix()))
                .toList();
    }

    /** The first one, {@code *}, stands for the addresses that no ACL names. */
    private List<String> hosts(String principal, List<String> partners) {
        Stream<String> named = related(principal, partners)
                .flatMap(who -> hosts.getOrDefault(who, Set.of()).stream())
                .sorted();
        return Stream.concat(Stream.of(Acl.ANY), named).distinct().toList();
    }

    private static String name(String principal) {
        return principal.equals(Acl.EVERYBODY) ? "every other user" : UserNames.writePrincipal(principal);
    }

    private static String sentence(List<String> names, Difference difference) {
        String what = difference.operations.equals(difference.resource.type.operations())
                ? "all access to "
                : difference.operations.stream().map(Phrases::word).collect(Collectors.joining(", ", "", " on "));
        return String.join(", ", names)
                + (difference.isLoss ? " lose" : " gain")
                + (names.size() == 1 ? "s " : " ")
                + what
                + difference.resource
                + (difference.host.equals(Acl.ANY) ? "" : " from " + difference.host);
    }
}
