package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.GroupConfigs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Copies, during one sync, configs that an operator may also change here. The configs of a group or topic follow the source until an
 * operator changes them. From then on the mirror only adds missing configs, and reports a different value as an obstacle to
 * promotion. On the mirror thread.
 */
final class ConfigFollower {
    /** Sets and unsets configs of a group or topic here, all or none. May throw. */
    interface Alteration {
        CompletableFuture<?> apply(String name, Map<String, String> set, Set<String> unset);
    }

    private final String noun;
    private final Function<String, Map<String, String>> here;
    private final Alteration alteration;
    private final Fingerprints fingerprints;
    private final SyncProblems problems;
    /** By name, the fingerprint of the configs as the mirror has left them. */
    private final Map<String, Long> followed = new HashMap<>();

    /**
     * @param noun "group" or "topic"
     * @param names all groups or topics that may have configs here
     * @param here returns the current configs of a group or topic in this cluster
     */
    ConfigFollower(
            String noun,
            Collection<String> names,
            Function<String, Map<String, String>> here,
            Alteration alteration,
            Fingerprints fingerprints,
            SyncProblems problems) {
        this.noun = noun;
        this.here = here;
        this.alteration = alteration;
        this.fingerprints = fingerprints;
        this.problems = problems;
        Set<Long> stored = fingerprints.stored();
        if (!stored.isEmpty()) {
            names.forEach(name -> followed.put(name, fingerprint(name, here.apply(name))));
            followed.values().retainAll(stored);
        }
    }

    /** The groups or topics whose configs still follow the source. */
    Set<String> followed() {
        return Collections.unmodifiableSet(followed.keySet());
    }

    CompletableFuture<Void> follow(String name, Map<String, String> wanted) {
        Map<String, String> ours = here.apply(name);
        long now = fingerprint(name, ours);
        if (wanted.entrySet().containsAll(ours.entrySet())) {
            followed.put(name, now);
        } else if (followed.getOrDefault(name, now) != now) {
            followed.remove(name); // an operator has changed them during this sync
        }
        Map<String, String> set = new TreeMap<>(wanted);
        set.entrySet().removeAll(ours.entrySet());
        Set<String> unset = new TreeSet<>();
        if (followed.containsKey(name)) {
            ours.keySet().stream().filter(config -> !wanted.containsKey(config)).forEach(unset::add);
        } else {
            for (String config : ours.keySet()) {
                if (set.remove(config) != null) {
                    problems.obstacle(
                            noun + " " + name + " has " + config + "=" + ours.get(config) + " here and "
                                    + atSource(config, wanted.get(config)),
                            "give it the same value on both sides");
                }
            }
        }
        return set.isEmpty() && unset.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : alter(name, set, unset).exceptionallyCompose(refused -> alterOneByOne(name, set, unset));
    }

    private static String atSource(String config, String value) {
        return (value.isEmpty() ? "an empty value" : value) + " at the source"
                + (config.equals(GroupConfigs.ACCEPTED_GROWN_TOPICS)
                        ? " (not counting further topics outside this mirror)"
                        : "");
    }

    /** One config that is not valid here must not keep the others out. A session timeout has to come before its heartbeat interval. */
    private CompletableFuture<Void> alterOneByOne(String name, Map<String, String> set, Set<String> unset) {
        CompletableFuture<Void> done =
                unset.isEmpty() ? CompletableFuture.completedFuture(null) : alter(name, Map.of(), unset);
        for (String config :
                set.keySet().stream().sorted(Comparator.reverseOrder()).toList()) {
            done = done.thenCompose(before ->
                    problems.attempt(notCopied(name), alter(name, Map.of(config, set.get(config)), Set.of())));
        }
        return done;
    }

    private CompletableFuture<Void> alter(String name, Map<String, String> set, Set<String> unset) {
        return fingerprints
                .cluster()
                .onLoop(CompletableFuture.completedFuture(name).thenCompose(one -> alteration.apply(one, set, unset)))
                .thenRun(() -> followed.replace(name, fingerprint(name, here.apply(name))));
    }

    String notCopied(String name) {
        return "a config of " + noun + " " + ShortLists.shown(name) + " is not copied";
    }

    /** Stores fingerprints of the configs that follow the source, so that the next sync can detect an operator's change. */
    CompletableFuture<?> finish() {
        return fingerprints.store(followed.keySet().stream()
                .filter(name -> !here.apply(name).isEmpty())
                .map(followed::get)
                .collect(Collectors.toSet()));
    }

    private static long fingerprint(String name, Map<String, String> configs) {
        List<String> parts = new ArrayList<>(List.of(name));
        new TreeMap<>(configs).forEach((config, value) -> parts.addAll(List.of(config, value)));
        return Fingerprints.of(parts);
    }
}
