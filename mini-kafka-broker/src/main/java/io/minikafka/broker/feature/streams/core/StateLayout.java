package io.minikafka.broker.feature.streams.core;

import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The partition counts with which an application has built its state. With other counts, a key would reach a task that does not have its
 * state, even if all topics agree with each other again.
 *
 * @param topics the inputs and changelogs of the subtopologies that have a changelog, by name
 */
public record StateLayout(Map<String, Entry> topics) {
    public static final StateLayout NONE = new StateLayout(Map.of());

    private static final String MANUAL =
            "\"Continue after a topic has grown\" in Mini Kafka's docs/guides/kafka-streams.md";

    /** A topic as it was when the tasks could last run. */
    public record Entry(String topicId, int partitions) {}

    /** The layout once this topology runs, whose topics must all exist. Those of earlier topologies stay, for a rollback. */
    StateLayout running(Topology topology, GroupTopics existing) {
        Map<String, Entry> next = new TreeMap<>();
        statefulTopics(topology).forEach(name -> {
            GroupTopic topic = existing.topic(name).orElseThrow();
            next.put(name, new Entry(topic.id(), topic.partitionCount()));
        });
        topics.forEach((name, entry) -> {
            if (next.size() < Topology.MAX_TOPICS && !topology.topics().contains(name) && remains(name, existing)) {
                next.put(name, entry);
            }
        });
        return new StateLayout(next);
    }

    /**
     * Why keys would miss their state, if they would.
     *
     * @param accepted the group's {@code streams.accepted.grown.topics}
     */
    Optional<String> objection(Topology topology, GroupTopics existing, List<String> accepted) {
        List<String> conflicts = conflicts(topology, existing);
        if (!conflicts.isEmpty()) {
            return Optional.of("the number of partitions has changed since the application built its state: "
                    + Status.listed(conflicts)
                    + ". Keys would lose their state, so the application has to be reset. That alone is not enough for a grown source topic,"
                    + " so first read " + MANUAL);
        }
        List<String> grown = topicsReachingState(topology).stream()
                .flatMap(
                        name -> existing
                                .topic(name)
                                .filter(GroupTopic::hasGrown)
                                .map(now -> name + ":" + now.partitionCount())
                                .stream())
                .filter(topic -> !accepted.contains(topic))
                .toList();
        return grown.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "partitions were added to topics that feed or store the application's state: "
                                + Status.listed(grown)
                                + ". A key may have records in two partitions, which can make the results wrong. "
                                + MANUAL
                                + " says when it is safe to list them in the group config streams.accepted.grown.topics, and what to do otherwise");
    }

    /** Describes the topics that no longer fit the state. A subtopology whose changelogs were all deleted has no state. */
    private List<String> conflicts(Topology topology, GroupTopics existing) {
        return topology.subtopologies().stream()
                .filter(part -> part.changelogs().stream().anyMatch(changelog -> remains(changelog.name(), existing)))
                .flatMap(StateLayout::topicsOf)
                .distinct()
                .filter(topics::containsKey)
                .flatMap(name -> existing.topic(name).stream()
                        .filter(now -> now.partitionCount() != topics.get(name).partitions())
                        .map(now -> name + " from " + topics.get(name).partitions() + " to " + now.partitionCount()))
                .toList();
    }

    private boolean remains(String name, GroupTopics existing) {
        return topics.containsKey(name)
                && existing.topic(name)
                        .filter(now -> now.id().equals(topics.get(name).topicId()))
                        .isPresent();
    }

    /** Includes the topics in front of repartition topics, which bring the records of a key together but not into their order. */
    private static Set<String> topicsReachingState(Topology topology) {
        Map<String, List<Subtopology>> writers = new HashMap<>();
        for (Subtopology part : topology.subtopologies()) {
            part.repartitionSinks()
                    .forEach(sink -> writers.computeIfAbsent(sink, name -> new ArrayList<>())
                            .add(part));
        }
        Set<String> found = new LinkedHashSet<>();
        Set<String> visitedWriters = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(statefulTopics(topology).toList());
        while (!open.isEmpty()) {
            String topic = open.remove();
            found.add(topic);
            for (Subtopology writer : writers.getOrDefault(topic, List.of())) {
                if (visitedWriters.add(writer.id())) {
                    open.addAll(writer.inputs());
                }
            }
        }
        return found;
    }

    private static Stream<String> statefulTopics(Topology topology) {
        return topology.subtopologies().stream()
                .filter(part -> !part.changelogs().isEmpty())
                .flatMap(StateLayout::topicsOf)
                .distinct();
    }

    private static Stream<String> topicsOf(Subtopology part) {
        return Stream.concat(part.inputs().stream(), part.changelogs().stream().map(ManagedTopic::name));
    }
}
