package io.minikafka.broker.feature.streams.core;

import io.minikafka.broker.group.GroupTopic;
import io.minikafka.broker.group.GroupTopics;
import java.util.List;
import java.util.Map;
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

    /** A topic as it was when the tasks could last run. */
    public record Entry(String topicId, int partitions) {}

    /** The layout once this topology runs, whose topics must all exist. Those of earlier topologies stay, for a rollback. */
    StateLayout running(Topology topology, GroupTopics existing) {
        Map<String, Entry> next = new TreeMap<>();
        topology.subtopologies().stream()
                .filter(part -> !part.changelogs().isEmpty())
                .flatMap(StateLayout::topicsOf)
                .forEach(name -> {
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

    /** Describes the topics that no longer fit the state. A subtopology whose changelogs were all deleted has no state. */
    List<String> conflicts(Topology topology, GroupTopics existing) {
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

    private static Stream<String> topicsOf(Subtopology part) {
        return Stream.concat(part.inputs().stream(), part.changelogs().stream().map(ManagedTopic::name));
    }
}
