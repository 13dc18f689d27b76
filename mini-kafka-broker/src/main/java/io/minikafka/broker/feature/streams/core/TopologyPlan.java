package io.minikafka.broker.feature.streams.core;

import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tasks of a topology and the partitions of its internal topics, given the topics that exist. It is immutable. */
public final class TopologyPlan {
    public static final int MAX_TASKS = 10_000;

    private final Topology topology;
    private final Map<String, GroupTopic> existing;
    private final Map<String, Integer> counts =
            new HashMap<>(); // by topic; 0 while a source that decides it is missing
    private final Map<String, Integer> taskCounts = new HashMap<>(); // by subtopology
    private final Map<String, List<String>> inputs =
            new HashMap<>(); // by subtopology, those with the most partitions first
    private final List<String> disagreements = new ArrayList<>();
    private final List<ManagedTopic> missing = new ArrayList<>();
    private final Optional<Status> status;
    private final StateLayout layout;
    private final List<String> accepted;

    /**
     * Throws a {@link BrokerException} with STREAMS_INVALID_TOPOLOGY if the number of partitions of a repartition topic cannot be
     * derived. That depends only on the topology.
     *
     * @param earlier the {@link #layout} of the group's previous plan
     * @param accepted the group's {@code streams.accepted.grown.topics}
     */
    public TopologyPlan(Topology topology, GroupTopics topics, StateLayout earlier, List<String> accepted) {
        this.accepted = accepted;
        this.topology = topology;
        this.existing = existing(topics);
        List<String> sources = topology.subtopologies().stream()
                .flatMap(part -> part.sources().stream())
                .toList();
        sources.forEach(name ->
                counts.put(name, existing.containsKey(name) ? existing.get(name).partitionCount() : 0));
        repartitionTopics()
                .filter(topic -> topic.partitions() > 0)
                .forEach(topic -> counts.put(topic.name(), topic.partitions()));
        Set<String> fixed = new HashSet<>(counts.keySet());
        deriveFromWriters();
        for (Subtopology part : topology.subtopologies()) {
            merged(part.copartitionGroups()).forEach(group -> copartition(group, fixed));
            planTasks(part);
        }
        this.status = statusOf(
                sources.stream()
                        .filter(name -> !existing.containsKey(name))
                        .sorted()
                        .toList(),
                earlier.objection(topology, topics, accepted));
        this.layout = status.isEmpty() ? earlier.running(topology, topics) : earlier;
    }

    private Map<String, GroupTopic> existing(GroupTopics topics) {
        Map<String, GroupTopic> found = new HashMap<>();
        topology.topics().forEach(name -> topics.topic(name).ifPresent(topic -> found.put(name, topic)));
        return found;
    }

    private Stream<ManagedTopic> repartitionTopics() {
        return topology.subtopologies().stream().flatMap(part -> part.repartitionSources().stream());
    }

    /**
     * As in Kafka, the inputs that are known first decide, and copartitioning does not spread to later topics. Otherwise an application that
     * comes from Kafka or from the classic protocol would not fit its own topics. This also resolves the cycle of a foreign-key join.
     */
    private void deriveFromWriters() {
        List<Subtopology> waiting = new ArrayList<>(topology.subtopologies());
        int before = Integer.MAX_VALUE;
        while (waiting.size() < before) {
            before = waiting.size();
            for (Iterator<Subtopology> each = waiting.iterator(); each.hasNext(); ) {
                Subtopology writer = each.next();
                largest(writer.inputs()).ifPresent(count -> {
                    writer.repartitionSinks().forEach(sink -> counts.putIfAbsent(sink, count));
                    each.remove();
                });
            }
        }
        List<String> unknown = repartitionTopics()
                .map(ManagedTopic::name)
                .filter(name -> !counts.containsKey(name))
                .toList();
        if (!unknown.isEmpty()) {
            throw Topology.invalid(
                    "the number of partitions of " + Status.listed(unknown)
                            + " cannot be derived; allowed: a repartition topic that gives its number, or gets records from a source topic");
        }
    }

    private OptionalInt largest(Collection<String> topics) {
        return topics.stream().filter(counts::containsKey).mapToInt(counts::get).max();
    }

    /** Unites the groups that share a topic, by moving the topics of the smaller set to the larger one. */
    private static List<SortedSet<String>> merged(List<List<String>> groups) {
        Map<String, SortedSet<String>> byTopic = new TreeMap<>();
        for (List<String> group : groups) {
            for (String topic : group) {
                SortedSet<String> own = byTopic.computeIfAbsent(topic, name -> new TreeSet<>(Set.of(name)));
                SortedSet<String> first = byTopic.get(group.get(0));
                if (!first.contains(topic)) {
                    boolean isSmaller = own.size() < first.size();
                    SortedSet<String> united = isSmaller ? first : own;
                    for (String moved : isSmaller ? own : first) {
                        united.add(moved);
                        byTopic.put(moved, united);
                    }
                }
            }
        }
        return byTopic.keySet().stream()
                .filter(topic -> byTopic.get(topic).first().equals(topic))
                .map(byTopic::get)
                .toList();
    }

    private void copartition(Set<String> group, Set<String> fixed) {
        List<String> deciding = group.stream().filter(fixed::contains).toList();
        int count = largest(deciding.isEmpty() ? group : deciding).orElseThrow();
        if (deciding.stream().anyMatch(name -> counts.get(name) != count)) {
            disagreements.add("joined topics need the same number of partitions, but "
                    + Status.listed(deciding.stream()
                            .map(name -> name + " has " + counts.get(name))
                            .toList()));
        }
        group.stream().filter(name -> !fixed.contains(name)).forEach(name -> counts.put(name, count));
    }

    private void planTasks(Subtopology part) {
        int tasks = largest(part.inputs()).orElseThrow();
        taskCounts.put(part.id(), tasks);
        inputs.put(
                part.id(),
                part.inputs().stream()
                        .sorted(Comparator.comparingInt(this::partitions).reversed())
                        .toList());
        part.repartitionSources().forEach(this::compareWithExisting);
        for (ManagedTopic changelog : part.changelogs()) {
            if (!topology.inputs()
                    .contains(changelog.name())) { // an optimized topology uses a source topic as a changelog
                counts.put(changelog.name(), tasks);
                compareWithExisting(changelog);
            }
        }
    }

    private void compareWithExisting(ManagedTopic topic) {
        GroupTopic found = existing.get(topic.name());
        int needed = partitions(topic.name());
        if (found == null) {
            missing.add(new ManagedTopic(topic.name(), needed, topic.replicationFactor(), topic.configs()));
        } else if (found.partitionCount() != needed) {
            disagreements.add("internal topic " + topic.name() + " has " + found.partitionCount()
                    + (found.partitionCount() == 1 ? " partition" : " partitions") + ", but the topology needs "
                    + needed);
        }
    }

    private Optional<Status> statusOf(List<String> missingSources, Optional<String> objection) {
        if (!missingSources.isEmpty()) {
            return Optional.of(new Status(
                    Status.Code.MISSING_SOURCE_TOPICS, "source topics are missing: " + Status.listed(missingSources)));
        }
        if (taskCount() > MAX_TASKS) {
            return Optional.of(new Status(
                    Status.Code.INCORRECTLY_PARTITIONED_TOPICS,
                    "the topics have partitions for " + taskCount() + " tasks; allowed: at most " + MAX_TASKS));
        }
        if (objection.isPresent()) { // first, because a disagreement would suggest growing the other topics too
            return Optional.of(new Status(Status.Code.INCORRECTLY_PARTITIONED_TOPICS, objection.get()));
        }
        if (!disagreements.isEmpty()) {
            return Optional.of(new Status(Status.Code.INCORRECTLY_PARTITIONED_TOPICS, Status.listed(disagreements)));
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(new Status(
                        Status.Code.MISSING_INTERNAL_TOPICS,
                        "internal topics are missing: " + Status.listed(ManagedTopic.names(missing))));
    }

    /** Returns this very plan if none of its topics has changed. */
    public TopologyPlan updated(GroupTopics topics) {
        return existing(topics).equals(existing) ? this : new TopologyPlan(topology, topics, layout, accepted);
    }

    /** Returns this very plan if it accepts the same grown topics. */
    public TopologyPlan accepting(List<String> grownTopics, GroupTopics topics) {
        return grownTopics.equals(accepted) ? this : new TopologyPlan(topology, topics, layout, grownTopics);
    }

    public Topology topology() {
        return topology;
    }

    /** The topics for which it was computed, by name. Returns a new map. */
    public SortedMap<String, GroupTopic> existingTopics() {
        return new TreeMap<>(existing);
    }

    /** The input topics for which it was computed, by name. */
    public SortedMap<String, GroupTopic> existingInputs() {
        SortedMap<String, GroupTopic> found = existingTopics();
        found.keySet().retainAll(topology.inputs());
        return found;
    }

    /** The layout of the last plan whose tasks could run, which may be this one. */
    public StateLayout layout() {
        return layout;
    }

    /** Why the tasks cannot run; empty if they can. */
    public Optional<Status> status() {
        return status;
    }

    public boolean has(Status.Code code) {
        return status.isPresent() && status.get().code() == code;
    }

    /** The topics to create, with their numbers of partitions. It is empty while anything else is wrong. */
    public List<ManagedTopic> topicsToCreate() {
        return has(Status.Code.MISSING_INTERNAL_TOPICS) ? Collections.unmodifiableList(missing) : List.of();
    }

    /** The planned number of partitions of a topic of the topology, or 0 if it is not known. */
    public int partitions(String topic) {
        return counts.get(topic);
    }

    public long taskCount() {
        return taskCounts.values().stream().mapToLong(Integer::longValue).sum();
    }

    /** All tasks in their order, or none if they are too many. */
    public List<Task> tasks() {
        return taskCount() > MAX_TASKS
                ? List.of()
                : topology.subtopologies().stream()
                        .flatMap(part -> IntStream.range(0, taskCounts.get(part.id()))
                                .mapToObj(partition -> new Task(part.id(), partition)))
                        .toList();
    }

    /** The partitions that these tasks read. A topic may have fewer partitions than its subtopology has tasks. */
    public SortedSet<TopicPartition> partitionsOf(Collection<Task> tasks) {
        SortedSet<TopicPartition> partitions = new TreeSet<>();
        for (Task task : tasks) {
            inputs.get(task.subtopology()).stream()
                    .takeWhile(topic -> task.partition() < partitions(topic))
                    .forEach(topic -> partitions.add(new TopicPartition(topic, task.partition())));
        }
        return partitions;
    }
}
