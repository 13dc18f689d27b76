package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ACLs of one type of resource. A question looks only at those whose name and principal match, however many there are.
 * Immutable.
 */
final class AclIndex {
    /** No resource has it in its name. So only prefixes and {@code *} match a name that ends with it. */
    static final String UNUSED = "\0";

    /**
     * The ACLs for one name, one prefix, or {@code *}.
     *
     * @param start of the names that match; empty for {@code *}
     * @param forEverybody those for {@code User:*}
     * @param wider those for the longest shorter prefix that has ACLs, or for {@code *}; null if there are none
     */
    private record Pattern(String start, Map<String, List<Acl>> byPrincipal, List<Acl> forEverybody, Pattern wider) {
        static Pattern of(String start, List<Acl> acls, Pattern wider) {
            Map<String, List<Acl>> byPrincipal = acls.stream().collect(Collectors.groupingBy(acl -> acl.principal));
            return new Pattern(start, byPrincipal, byPrincipal.getOrDefault(Acl.EVERYBODY, List.of()), wider);
        }

        /** The ACL that decides among those of this pattern; {@code before} if none matches. */
        Acl deciding(String principal, String host, AclOperation operation, Acl before) {
            Acl own = deciding(byPrincipal.getOrDefault(principal, List.of()), host, operation, before);
            return forbids(own) ? own : deciding(forEverybody, host, operation, own);
        }

        private static Acl deciding(List<Acl> acls, String host, AclOperation operation, Acl before) {
            Acl found = before;
            for (Acl acl : acls) {
                if (!acl.host.equals(Acl.ANY) && !acl.host.equals(host)) {
                    continue;
                }
                if (acl.permission.affects(acl.operation, operation)) {
                    if (forbids(acl)) {
                        return acl;
                    }
                    found = acl;
                }
            }
            return found;
        }

        /** This one, or the next wider one that matches the name; null if there is none. */
        static Pattern matching(String name, Pattern first) {
            Pattern pattern = first;
            while (pattern != null && !name.startsWith(pattern.start)) {
                pattern = pattern.wider;
            }
            return pattern;
        }
    }

    private final Map<String, Pattern> literal = new HashMap<>();
    private final Pattern all; // null if there are no ACLs for *
    private final String[] prefixes; // sorted
    private final Pattern[] prefixed; // in the order of their prefixes

    /** For each principal, a name that each of its permissions matches. If these are forbidden, all names are. */
    private final Map<String, Set<String>> examples = new HashMap<>();

    AclIndex(Collection<Acl> acls) {
        Map<String, List<Acl>> byName = new HashMap<>();
        Map<String, List<Acl>> byPrefix = new TreeMap<>();
        for (Acl acl : acls) {
            (acl.pattern == PatternType.LITERAL ? byName : byPrefix)
                    .computeIfAbsent(acl.name, name -> new ArrayList<>(1))
                    .add(acl);
            if (acl.permission == AclPermission.ALLOW) {
                examples.computeIfAbsent(acl.principal, principal -> new HashSet<>())
                        .add(example(acl));
            }
        }
        List<Acl> forAll = byName.remove(Acl.ANY);
        all = forAll == null ? null : Pattern.of("", forAll, null);
        prefixes = byPrefix.keySet().toArray(String[]::new);
        prefixed = new Pattern[prefixes.length];
        for (int i = 0; i < prefixes.length; i++) {
            Pattern wider = Pattern.matching(prefixes[i], i == 0 ? all : prefixed[i - 1]);
            prefixed[i] = Pattern.of(prefixes[i], byPrefix.get(prefixes[i]), wider);
        }
        byName.forEach((name, of) -> literal.put(name, Pattern.of(name, of, widerThan(name))));
    }

    /** A name that the ACL matches, and no narrower one. */
    static String example(Acl acl) {
        if (acl.pattern == PatternType.PREFIXED) {
            return acl.name + UNUSED;
        }
        return acl.name.equals(Acl.ANY) ? UNUSED : acl.name;
    }

    /** The narrowest pattern for more than one name that matches this one. */
    private Pattern widerThan(String name) {
        int at = Arrays.binarySearch(prefixes, name);
        // All prefixes of the name are prefixes of the last one that sorts before it, too.
        int last = at >= 0 ? at : -at - 2;
        return Pattern.matching(name, last < 0 ? all : prefixed[last]);
    }

    private Pattern narrowest(String name) {
        Pattern own = literal.get(name);
        return own == null ? widerThan(name) : own;
    }

    boolean hasAcls(String name) {
        return narrowest(name) != null;
    }

    /** Those that have an ACL which matches the name, perhaps several times. */
    Stream<String> principals(String name) {
        return Stream.iterate(narrowest(name), pattern -> pattern != null, Pattern::wider)
                .flatMap(pattern -> pattern.byPrincipal.keySet().stream());
    }

    /** The ACLs that allow, or that forbid, to read this name. */
    List<Acl> reading(String name, AclPermission permission) {
        return Stream.iterate(narrowest(name), pattern -> pattern != null, Pattern::wider)
                .flatMap(pattern -> pattern.byPrincipal.values().stream().flatMap(List::stream))
                .filter(acl -> acl.permission == permission && permission.affects(acl.operation, AclOperation.READ))
                .toList();
    }

    /** The ACL that decides, a prohibition if there is one; null if none matches. */
    Acl deciding(String principal, String host, AclOperation operation, String name) {
        return deciding(principal, List.of(), host, operation, name);
    }

    /** The same for a user with groups. */
    Acl deciding(String principal, List<String> groups, String host, AclOperation operation, String name) {
        Acl found = null;
        for (Pattern pattern = narrowest(name); pattern != null && !forbids(found); pattern = pattern.wider) {
            for (int i = 0; i < groups.size() && !forbids(found); i++) {
                found = Pattern.deciding(
                        pattern.byPrincipal.getOrDefault(groups.get(i), List.of()), host, operation, found);
            }
            found = forbids(found) ? found : pattern.deciding(principal, host, operation, found);
        }
        return found;
    }

    boolean allows(String principal, String host, AclOperation operation, String name) {
        Acl found = deciding(principal, host, operation, name);
        return found != null && !forbids(found);
    }

    /** Whether there can be a name for which {@link #allows} says yes. */
    boolean allowsAny(String principal, String host, AclOperation operation) {
        return examples(Stream.of(principal)).anyMatch(name -> allows(principal, host, operation, name));
    }

    /** For each permission of these principals, and of everybody, a name that it matches. */
    Stream<String> examples(Stream<String> principals) {
        return Stream.concat(principals, Stream.of(Acl.EVERYBODY))
                .flatMap(who -> examples.getOrDefault(who, Set.of()).stream());
    }

    /** Whether there can be a name for which there is no ACL. */
    boolean leavesNames() {
        return all == null;
    }

    private static boolean forbids(Acl acl) {
        return acl != null && acl.permission == AclPermission.DENY;
    }
}
