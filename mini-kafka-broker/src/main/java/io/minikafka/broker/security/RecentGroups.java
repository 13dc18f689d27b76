package io.minikafka.broker.security;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The groups that users had at their last login on this broker. They explain decisions, and never make one.
 *
 * <p>Threads: any. {@code lock} guards everything.
 */
final class RecentGroups {
    private static final int MAX_GROUPS = 10_000;

    private final Object lock = new Object();
    private final Map<String, List<String>> byPrincipal = new LinkedHashMap<>(); // the newest last
    private int groups;

    void add(Identity user) {
        synchronized (lock) {
            remove(user.principal());
            if (!user.groups().isEmpty()) {
                byPrincipal.put(user.principal(), user.groups());
                groups += user.groups().size();
            }
            while (groups > MAX_GROUPS) {
                remove(byPrincipal.keySet().iterator().next());
            }
        }
    }

    private void remove(String principal) {
        List<String> removed = byPrincipal.remove(principal);
        groups -= removed == null ? 0 : removed.size();
    }

    Set<String> all() {
        synchronized (lock) {
            return byPrincipal.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        }
    }

    List<String> of(String principal) {
        synchronized (lock) {
            return byPrincipal.getOrDefault(principal, List.of());
        }
    }
}
