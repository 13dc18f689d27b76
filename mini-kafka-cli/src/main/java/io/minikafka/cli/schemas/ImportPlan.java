package io.minikafka.cli.schemas;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an import has to do.
 *
 * @param steps a version is added after those to which it refers, and deleted before them
 * @param settings those that change, by subject
 * @param present what the registry holds now
 */
record ImportPlan(List<Step> steps, Map<String, SubjectSettings> settings, Export present) {
    /** Adds a version, or soft-deletes it. */
    record Step(SchemaVersion version, boolean isDelete) {}

    /** Fails if the two contradict each other, or a reference leads nowhere. */
    static ImportPlan of(Export wanted, Export present) {
        requireAgreement(Stream.concat(present.versions().stream(), wanted.versions().stream())
                .toList());
        Map<String, SchemaVersion> there = new HashMap<>();
        present.versions().forEach(one -> there.put(Versions.name(one), one));
        Set<String> usable = new HashSet<>(there.keySet());
        wanted.versions().forEach(one -> usable.remove(Versions.name(one)));
        Set<String> referenced = wanted.versions().stream()
                .flatMap(one -> one.schema.references.stream())
                .map(to -> Versions.name(to.subject, to.version))
                .collect(Collectors.toSet());
        List<Step> steps = new ArrayList<>();
        Deque<Step> last = new ArrayDeque<>();
        for (SchemaVersion one : ordered(wanted.versions(), usable)) {
            SchemaVersion before = there.put(Versions.name(one), one);
            if (before == null) {
                steps.add(new Step(one, false));
            }
            boolean toDelete = one.deleted && (before == null || !before.deleted);
            if (toDelete && referenced.contains(Versions.name(one))) {
                last.addFirst(new Step(one, true));
            } else if (toDelete) {
                steps.add(new Step(one, true)); // at once, since a later version may have the same schema
            }
        }
        steps.addAll(last);
        Map<String, SubjectSettings> settings = new TreeMap<>(wanted.settings());
        settings.entrySet().removeIf(own -> {
            SubjectSettings now = present.settings().getOrDefault(own.getKey(), SubjectSettings.NONE);
            return own.getValue().or(now).equals(now);
        });
        return new ImportPlan(steps, settings, present);
    }

    /** The configs, which come before the versions so that no client finds a subject without its level. READONLY here would refuse them. */
    Map<String, SubjectSettings> settingsBefore() {
        Map<String, SubjectSettings> configs = new TreeMap<>();
        settings.forEach((subject, own) -> {
            SubjectSettings config =
                    new SubjectSettings(own.compatibility, Optional.empty(), own.normalize, own.policy);
            if (!config.equals(SubjectSettings.NONE) && !isReadOnly(subject)) {
                configs.put(subject, config);
            }
        });
        return configs;
    }

    /** The other settings. The global mode READONLY refuses those of the subjects, so it is lifted first or set last. */
    Map<String, SubjectSettings> settingsAfter() {
        boolean isGlobalLast = !isReadOnly("");
        Map<String, SubjectSettings> rest =
                new TreeMap<>(Comparator.comparing((String name) -> isGlobalLast && name.isEmpty())
                        .thenComparing(name -> name));
        settings.forEach((subject, own) -> {
            if (own.mode.isPresent() || isReadOnly(subject)) {
                rest.put(subject, own);
            }
        });
        return rest;
    }

    boolean isReadOnly(String subject) {
        return present.settings()
                .getOrDefault(subject, SubjectSettings.NONE)
                .or(present.settings().getOrDefault("", SubjectSettings.NONE))
                .mode
                .equals(Optional.of(SchemaMode.READONLY));
    }

    private static void requireAgreement(List<SchemaVersion> all) {
        Map<String, SchemaVersion> byName = new HashMap<>();
        Map<Integer, SchemaVersion> byId = new HashMap<>();
        for (SchemaVersion one : all) {
            SchemaVersion sameName = byName.computeIfAbsent(Versions.name(one), name -> one);
            if (sameName.id != one.id) {
                throw refusal(one + " cannot be imported, because there is " + sameName);
            }
            SchemaVersion sameId = byId.computeIfAbsent(one.id, id -> one);
            if (!sameId.schema.equals(one.schema)) {
                throw refusal(one + " cannot be imported, because its id means another schema in " + sameId);
            }
        }
    }

    long deletes() {
        return steps.stream().filter(Step::isDelete).count();
    }

    long adds() {
        return steps.size() - deletes();
    }

    private static List<SchemaVersion> ordered(List<SchemaVersion> all, Set<String> there) {
        List<SchemaVersion> ordered = new ArrayList<>();
        for (List<SchemaVersion> waiting = all; !waiting.isEmpty(); ) {
            Map<Boolean, List<SchemaVersion>> isReady = waiting.stream()
                    .collect(
                            Collectors.partitioningBy(one -> lacking(one, there).isEmpty()));
            if (isReady.get(true).isEmpty()) {
                throw refusal(waiting.get(0) + " has the reference "
                        + lacking(waiting.get(0), there).orElseThrow() + ", which is missing or cannot be imported");
            }
            ordered.addAll(isReady.get(true));
            isReady.get(true).forEach(one -> there.add(Versions.name(one)));
            waiting = isReady.get(false);
        }
        return ordered;
    }

    private static Optional<SchemaReference> lacking(SchemaVersion one, Set<String> there) {
        return one.schema.references.stream()
                .filter(to -> !there.contains(Versions.name(to.subject, to.version)))
                .findFirst();
    }

    private static CliException refusal(String message) {
        return CliException.failed(message + "; nothing was changed", "");
    }
}
