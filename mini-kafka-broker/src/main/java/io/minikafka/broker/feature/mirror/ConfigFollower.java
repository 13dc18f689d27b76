package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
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
    /** Sets and unsets configs of a group or topic here, all or none, unless one of them is not as {@code expected}. May throw. */
    interface Alteration {
        CompletableFuture<?> apply(
                String name, Map<String, String> expected, Map<String, String> set, Set<String> unset);
    }

    private final String noun;
    private final Alteration alteration;
    private final Fingerprints fingerprints;
    private final SyncProblems problems;
    /** By name, the configs as the mirror has left them. */
    private final Map<String, Map<String, String>> followed = new HashMap<>();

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
        this.alteration = alteration;
        this.fingerprints = fingerprints;
        this.problems = problems;
        Set<Long> stored = fingerprints.stored();
        if (!stored.isEmpty()) {
            names.forEach(name -> followed.put(name, here.apply(name)));
            followed.entrySet().removeIf(one -> !stored.contains(fingerprint(one.getKey(), one.getValue())));
        }
    }

    /** The groups or topics whose configs still follow the source. */
    Set<String> followed() {
        return Collections.unmodifiableSet(followed.keySet());
    }

    /** Whether {@code ours} are the configs as the mirror has left them. An operator may also change them during this sync. */
    boolean isFollowed(String name, Map<String, String> ours) {
        return ours.equals(followed.get(name));
    }

    /** @param ours the configs here from which {@code wanted} was derived. An operator may have changed them since */
    CompletableFuture<Void> follow(String name, Map<String, String> ours, Map<String, String> wanted) {
        if (wanted.entrySet().containsAll(ours.entrySet())) {
            followed.put(name, ours);
        } else if (!isFollowed(name, ours)) {
            followed.remove(name);
        }
        Map<String, String> set = new TreeMap<>(wanted);
        set.entrySet().removeAll(ours.entrySet());
        Set<String> unset = new TreeSet<>();
        if (followed.containsKey(name)) {
            ours.keySet().stream().filter(config -> !wanted.containsKey(config)).forEach(unset::add);
        } else {
            Set<String> kept = new TreeSet<>(ours.keySet());
            if (set.containsKey(GroupConfigs.DEAD_LETTER_TOPIC)) {
                if (ours.containsKey(GroupConfigs.DEAD_LETTER_TOPIC)) {
                    // The topic here stays, and gets neither the user nor the restriction of the source's topic.
                    set.remove(GroupConfigs.DEAD_LETTER_USER);
                    if (GroupConfigs.omitsDeadRecords(set)) {
                        set.remove(GroupConfigs.COPY_RECORD);
                        problems.obstacle(
                                noun + " " + name + " has " + GroupConfigs.COPY_RECORD + "=false only at the source",
                                "set it here before you name the source's dead-letter topic, or set it to true there");
                    }
                } else if (GroupConfigs.namesDeadLetterTopic(set) && GroupConfigs.omitsDeadRecords(wanted)) {
                    kept.remove(GroupConfigs.COPY_RECORD); // the new topic is not meant for whole records
                }
            }
            for (String config : kept) {
                if (set.remove(config) != null) {
                    problems.obstacle(
                            noun + " " + name + " has " + config + "=" + ours.get(config) + " here and "
                                    + atSource(config, wanted.get(config)),
                            config.equals(GroupConfigs.DEAD_LETTER_USER)
                                    ? "set the dead-letter topic again as an administrator, on one side"
                                    : "give it the same value on both sides");
                }
            }
        }
        return set.isEmpty() && unset.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : problems.attempt(
                        notCopied(name),
                        alter(name, ours, set, unset)
                                .exceptionallyCompose(refused ->
                                        BrokerException.of(refused).code() == ErrorCode.INVALID_UPDATE_VERSION
                                                ? CompletableFuture.failedFuture(refused)
                                                : alterOneByOne(name, ours, set, unset)));
    }

    private static String atSource(String config, String value) {
        return (value.isEmpty() ? "an empty value" : value) + " at the source"
                + (config.equals(GroupConfigs.ACCEPTED_GROWN_TOPICS)
                        ? " (not counting further topics outside this mirror)"
                        : "");
    }

    /** One config that is not valid here must not keep the others out. A session timeout has to come before its heartbeat interval. */
    private CompletableFuture<Void> alterOneByOne(
            String name, Map<String, String> ours, Map<String, String> set, Set<String> unset) {
        Set<String> deadLetters = Set.copyOf(GroupConfigs.DEAD_LETTER_CONFIGS);
        List<Set<String>> steps = new ArrayList<>();
        steps.add(unset.stream().filter(config -> !deadLetters.contains(config)).collect(Collectors.toSet()));
        set.keySet().stream()
                .filter(config -> !deadLetters.contains(config))
                .sorted(Comparator.reverseOrder())
                .forEach(config -> steps.add(Set.of(config)));
        steps.add(deadLetters);
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (Set<String> step : steps) {
            Map<String, String> setNow = new TreeMap<>(set);
            Set<String> unsetNow = new TreeSet<>(unset);
            setNow.keySet().retainAll(step);
            unsetNow.retainAll(step);
            if (!setNow.isEmpty() || !unsetNow.isEmpty()) {
                done = done.thenCompose(
                        before -> problems.attempt(notCopied(name), alter(name, ours, setNow, unsetNow)));
            }
        }
        return done;
    }

    private CompletableFuture<Void> alter(
            String name, Map<String, String> ours, Map<String, String> set, Set<String> unset) {
        return fingerprints
                .cluster()
                .onLoop(CompletableFuture.completedFuture(name)
                        .thenCompose(one -> alteration.apply(one, ours, set, unset)))
                // Does not read the metadata again, because it may already contain an operator's change.
                .thenRun(() ->
                        followed.computeIfPresent(name, (same, before) -> MetadataCommand.edited(before, set, unset)));
    }

    String notCopied(String name) {
        return "a config of " + noun + " " + ShortLists.shown(name) + " is not copied";
    }

    /** Stores fingerprints of the configs that follow the source, so that the next sync can detect an operator's change. */
    CompletableFuture<?> finish() {
        return fingerprints.store(followed.entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .map(one -> fingerprint(one.getKey(), one.getValue()))
                .collect(Collectors.toSet()));
    }

    private static long fingerprint(String name, Map<String, String> configs) {
        List<String> parts = new ArrayList<>(List.of(name));
        new TreeMap<>(configs).forEach((config, value) -> parts.addAll(List.of(config, value)));
        return Fingerprints.of(parts);
    }
}
