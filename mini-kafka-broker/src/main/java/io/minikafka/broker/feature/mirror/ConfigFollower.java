package io.minikafka.broker.feature.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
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
    private final Set<String> followed = new HashSet<>();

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
        names.stream()
                .filter(name -> !stored.isEmpty() && stored.contains(fingerprint(name)))
                .forEach(followed::add);
    }

    /** The groups or topics whose configs still follow the source. */
    Set<String> followed() {
        return Collections.unmodifiableSet(followed);
    }

    CompletableFuture<Void> follow(String name, Map<String, String> wanted) {
        Map<String, String> ours = here.apply(name);
        if (wanted.entrySet().containsAll(ours.entrySet())) {
            followed.add(name);
        }
        Map<String, String> set = new TreeMap<>(wanted);
        set.entrySet().removeAll(ours.entrySet());
        Set<String> unset = new TreeSet<>();
        if (followed.contains(name)) {
            ours.keySet().stream().filter(config -> !wanted.containsKey(config)).forEach(unset::add);
        } else {
            for (String config : ours.keySet()) {
                if (set.remove(config) != null) {
                    problems.obstacle(
                            noun + " " + name + " has " + config + "=" + ours.get(config) + " here and "
                                    + (wanted.get(config).isEmpty() ? "an empty value" : wanted.get(config))
                                    + " at the source",
                            "give it the same value on both sides");
                }
            }
        }
        return set.isEmpty() && unset.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : alter(name, set, unset).exceptionallyCompose(refused -> alterOneByOne(name, set, unset));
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
                .onLoop(CompletableFuture.completedFuture(name)
                        .thenCompose(one -> alteration.apply(one, set, unset))
                        .thenAccept(altered -> {}));
    }

    String notCopied(String name) {
        return "a config of " + noun + " " + ShortLists.shown(name) + " is not copied";
    }

    /** Stores fingerprints of the configs that follow the source, so that the next sync can detect an operator's change. */
    CompletableFuture<?> finish() {
        return fingerprints.store(followed.stream()
                .filter(name -> !here.apply(name).isEmpty())
                .map(this::fingerprint)
                .collect(Collectors.toSet()));
    }

    private long fingerprint(String name) {
        List<String> parts = new ArrayList<>(List.of(name));
        new TreeMap<>(here.apply(name)).forEach((config, value) -> parts.addAll(List.of(config, value)));
        return Fingerprints.of(parts);
    }
}
