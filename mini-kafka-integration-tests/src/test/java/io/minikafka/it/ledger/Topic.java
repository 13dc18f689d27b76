package io.minikafka.it.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** A topic from its creation to its deletion. One that is created again is another object. */
final class Topic {
    static final String RETENTION_MS = "retention.ms";
    static final String RETENTION_BYTES = "retention.bytes";
    static final String POLICY = "cleanup.policy";

    /** The dead-letter topic that an administrator may name. */
    static final String NAMED_DEAD_LETTERS = "failed";

    final String name;
    final List<Partition> partitions = new ArrayList<>();

    /** What its owner has set, in milliseconds and bytes. */
    final Map<String, String> configs = new HashMap<>();

    /** Whether it was created together with a queue, and so deletes finished jobs. */
    boolean isForJobs;

    /** For an automatic dead-letter topic: the topics whose dead letters it has got. */
    final Set<Topic> sources = new HashSet<>();

    /** All configs that those, or the topic that it is named after, have had. It has taken over the retention of one. */
    final Set<Map<String, String>> configsOfSources = new HashSet<>();

    Topic(String name) {
        this.name = name;
    }

    static String deadLettersOf(String topic) {
        return "dlq." + topic;
    }

    boolean isForDeadLetters() {
        return name.startsWith("dlq.") || name.equals(NAMED_DEAD_LETTERS);
    }

    Partition partition(int number) {
        while (partitions.size() <= number) {
            partitions.add(new Partition(this, partitions.size()));
        }
        return partitions.get(number);
    }

    List<Entry> entries() {
        return partitions.stream()
                .flatMap(partition -> partition.entries.values().stream())
                .toList();
    }

    List<Entry> readable() {
        return entries().stream().filter(Entry::isReadable).toList();
    }

    boolean hasOpenTransaction() {
        return partitions.stream().anyMatch(Partition::hasOpenTransaction);
    }

    boolean hasPolicy(String policy) {
        return configs.getOrDefault(POLICY, "delete").contains(policy);
    }

    /** Empty if its owner has not set this limit, or has turned it off. */
    OptionalLong ownLimit(String config) {
        return limit(configs, config);
    }

    /** The values of which one applies, apart from the broker's default. */
    List<OptionalLong> possibleLimits(String config) {
        return configs.containsKey(config) || configsOfSources.isEmpty()
                ? List.of(ownLimit(config))
                : configsOfSources.stream().map(each -> limit(each, config)).toList();
    }

    private static OptionalLong limit(Map<String, String> configs, String config) {
        long limit = Long.parseLong(configs.getOrDefault(config, "-1"));
        return limit < 0 ? OptionalLong.empty() : OptionalLong.of(limit);
    }

    @Override
    public String toString() {
        return name;
    }
}
