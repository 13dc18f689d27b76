package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeRefusals.Refusal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What clients wanted lately and were not allowed to do, so that an administrator can allow it. It also knows the users who were
 * removed lately, for whom nothing should be allowed.
 *
 * <p>Threads: any. {@code lock} guards everything.
 */
public final class Refusals {
    private static final int MAX = 100;
    private static final int MAX_REMOVED = 1000;

    private final Object lock = new Object();
    private final Map<Acl, Refusal> last = new LinkedHashMap<>(); // by what was missing, the newest last
    private final SequencedSet<String> removed = new LinkedHashSet<>(); // principals, the newest last
    private Map<String, UserImage> users = Map.of();

    void add(long nowMs, String host, Acl missing) {
        synchronized (lock) {
            Refusal former = last.remove(missing);
            last.put(
                    missing,
                    new Refusal(nowMs, host, missing).withMethods(former == null ? List.of() : former.methods));
            if (last.size() > MAX) {
                last.remove(last.keySet().iterator().next());
            }
        }
    }

    /** Notes the method for which a permission on the cluster has just been refused. */
    public void addMethod(String principal, AclOperation operation, String method) {
        Acl missing = Acl.of(
                AclPermission.ALLOW, principal, Acl.ANY, operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        synchronized (lock) {
            last.computeIfPresent(
                    missing,
                    (acl, known) -> known.withMethods(Stream.concat(known.methods.stream(), Stream.of(method))
                            .distinct()
                            .toList()));
        }
    }

    /** Forgets what the users who are gone have wanted. */
    public void update(SecurityImage now) {
        synchronized (lock) {
            Set<String> gone = users.values().stream()
                    .filter(user -> !now.users().containsKey(user.name()))
                    .map(UserImage::principal)
                    .collect(Collectors.toSet());
            users = now.users();
            last.keySet().removeIf(acl -> gone.contains(acl.principal));
            gone.forEach(removed::addLast);
            while (removed.size() > MAX_REMOVED) {
                removed.removeFirst();
            }
        }
    }

    boolean wasRemoved(String principal) {
        synchronized (lock) {
            return removed.contains(principal);
        }
    }

    /** The newest is the first. */
    public List<Refusal> newestFirst() {
        synchronized (lock) {
            return List.copyOf(last.values()).reversed();
        }
    }
}
