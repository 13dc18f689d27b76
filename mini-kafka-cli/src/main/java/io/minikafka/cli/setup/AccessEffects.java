package io.minikafka.cli.setup;

import io.minikafka.cli.acls.AclOperations;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.UserNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who gains or loses access. It compares the ACLs before and after the whole run, so an ACL that another one replaces has no effect. */
final class AccessEffects {
    private static final Comparator<Resource> WIDER_FIRST =
            Comparator.comparing(Resource::name).thenComparing(resource -> !resource.isPrefix());

    private final AccessRules before;
    private final AccessRules after;
    private final Predicate<String> isExempt;
    private final Set<String> principals = new TreeSet<>(
            Comparator.<String, Boolean>comparing(Acl.EVERYBODY::equals).thenComparing(Comparator.naturalOrder()));
    private final Map<String, Set<Resource>> resources = new HashMap<>(); // that the ACLs of each principal name
    private final Map<String, Set<String>> hosts = new HashMap<>(); // the same
    private final boolean allowsWithoutAcls;

    /** @param isLoss or else a gain */
    record Effects(boolean isLoss, List<String> lines) {}

    private record Difference(boolean isLoss, Set<AclOperation> operations, Resource resource, String host) {
        boolean implies(Difference other) {
            return isLoss == other.isLoss
                    && resource.covers(other.resource)
                    && (host.equals(Acl.ANY) || host.equals(other.host))
                    && operations.containsAll(other.operations);
        }
    }

    /**
     * @param users all who are known by name
     * @param isExempt whether no ACL applies to a principal
     */
    AccessEffects(
            Collection<Acl> before,
            Collection<Acl> after,
            boolean allowsWithoutAcls,
            Collection<String> users,
            Predicate<String> isExempt) {
        this.before = new AccessRules(before, allowsWithoutAcls);
        this.after = new AccessRules(after, allowsWithoutAcls);
        this.allowsWithoutAcls = allowsWithoutAcls;
        this.isExempt = isExempt;
        principals.add(Acl.EVERYBODY);
        users.forEach(user -> principals.add(Acl.principal(user)));
        Stream.concat(before.stream(), after.stream()).forEach(acl -> {
            principals.add(acl.principal);
            resources.computeIfAbsent(acl.principal, key -> new HashSet<>()).add(Resource.of(acl));
            hosts.computeIfAbsent(acl.principal, key -> new HashSet<>()).add(acl.host);
        });
    }

    /** What an ACL that the run creates or deletes contributes. */
    Effects of(Acl acl, Change.Action action) {
        Resource resource = Resource.of(acl);
        boolean concernsAll = acl.principal.equals(Acl.EVERYBODY) || before.isOpen(resource) != after.isOpen(resource);
        Map<Difference, List<String>> users = new LinkedHashMap<>();
        for (String principal : concernsAll ? principals : Set.of(acl.principal)) {
            List<Difference> differences = differences(principal, acl, action == Change.Action.CREATE);
            if (!differences.isEmpty() && !isExempt.test(principal)) {
                differences.forEach(one ->
                        users.computeIfAbsent(one, key -> new ArrayList<>()).add(name(principal)));
            }
        }
        List<String> lines = new ArrayList<>();
        users.forEach((difference, names) -> lines.add(sentence(names, difference)));
        return new Effects(users.keySet().stream().anyMatch(Difference::isLoss), lines);
    }

    private List<Difference> differences(String principal, Acl acl, boolean isCreated) {
        List<Difference> found = new ArrayList<>();
        List<String> partners = partners(principal, acl);
        for (Resource resource : within(Resource.of(acl), principal, partners)) {
            // The first ACL of an open resource takes it from all others, and the last one returns it.
            boolean isFirstOrLast = before.isOpen(resource) != after.isOpen(resource);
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
                operations.removeIf(operation -> !isFirstOrLast && !AclOperations.affects(acl, operation));
                Difference difference = new Difference(isLoss, operations, resource, host);
                if (!operations.isEmpty() && found.stream().noneMatch(wider -> wider.implies(difference))) {
                    found.add(difference);
                }
            }
        }
        return found;
    }

    private Set<AclOperation> changed(
            boolean isLoss, String principal, List<String> others, String host, Resource resource) {
        Set<AclOperation> operations = (isLoss ? before : after).allowed(principal, others, host, resource);
        operations.removeAll((isLoss ? after : before).allowed(principal, others, host, resource));
        return operations;
    }

    /** Any user may belong to any group. So a deny ACL also takes what a user has through a group, or a group's member otherwise. */
    private List<String> partners(String principal, Acl acl) {
        return acl.permission == AclPermission.DENY
                        && acl.principal.equals(principal)
                        && !principal.equals(Acl.EVERYBODY)
                ? resources.keySet().stream()
                        .filter(other -> acl.isForGroup() || other.startsWith(Acl.GROUP))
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
        Stream<Resource> named = (allowsWithoutAcls ? resources.keySet().stream() : related(principal, partners))
                .flatMap(who -> resources.getOrDefault(who, Set.of()).stream());
        return Stream.concat(Stream.of(resource), named.filter(resource::covers))
                .distinct()
                .sorted(WIDER_FIRST)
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
        String what = difference.operations.equals(difference.resource.operations())
                ? "all access to "
                : difference.operations.stream().map(Setup::word).collect(Collectors.joining(", ", "", " on "));
        return String.join(", ", names)
                + (difference.isLoss ? " lose" : " gain")
                + (names.size() == 1 ? "s " : " ")
                + what
                + difference.resource
                + (difference.host.equals(Acl.ANY) ? "" : " from " + difference.host);
    }
}
