package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataChange.LeaveIsrs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The image as it will be after the decisions made so far, and the changes that lead there. */
final class Draft {
    final long nowMs;
    private final Map<String, TopicImage> topics;
    private final Map<Integer, BrokerImage> brokers;
    private final Set<String> changedTopics = new TreeSet<>(); // also the removed ones, as in the next
    private final Set<Integer> changedBrokers = new TreeSet<>();
    private final Map<TopicPartition, PartitionImage> changedPartitions = new HashMap<>();
    private OptionalInt leaver = OptionalInt.empty(); // the last broker that has left all ISRs

    private long nextProducerId;
    private final List<SecurityChange> securityChanges = new ArrayList<>();
    private SecurityImage security;
    private final List<MetadataChange> configChanges = new ArrayList<>();
    private BrokerConfigs brokerConfigs;
    private GroupConfigs groupConfigs;
    private final Set<String> changedGroups = new TreeSet<>();

    private Map<String, MirrorImage> mirrors;
    private final MetadataImage first;
    private int format;
    private boolean mayHaveStreamsGroups;

    Draft(MetadataImage image, long nowMs) {
        this.nowMs = nowMs;
        topics = new TreeMap<>(image.topics());
        brokers = new TreeMap<>(image.brokers());
        nextProducerId = image.nextProducerId();
        security = image.security();
        brokerConfigs = image.brokerConfigs();
        groupConfigs = image.groupConfigs();
        mirrors = image.mirrors();
        first = image;
        format = image.format();
        mayHaveStreamsGroups = image.mayHaveStreamsGroups();
    }

    /** The version of the metadata once the changes are applied. */
    long nextVersion() {
        return first.version() + 1;
    }

    Map<String, TopicImage> topics() {
        return topics;
    }

    Map<Integer, BrokerImage> brokers() {
        return brokers;
    }

    List<Integer> brokerIds(Predicate<BrokerImage> wanted) {
        return BrokerImage.idsOf(brokers.values(), wanted);
    }

    boolean isActive(int broker) {
        BrokerImage image = brokers.get(broker);
        return image != null && image.state() == State.ACTIVE;
    }

    void put(TopicImage topic) {
        topics.put(topic.name(), topic);
        changedTopics.add(topic.name());
    }

    void removeTopic(String name) {
        topics.remove(name);
        changedTopics.add(name);
        changedPartitions.keySet().removeIf(id -> id.topic().equals(name));
    }

    long nextProducerId() {
        return nextProducerId;
    }

    void setNextProducerId(long next) {
        nextProducerId = next;
    }

    void change(SecurityChange change) {
        security = change.applyTo(security);
        securityChanges.add(change);
    }

    void putConfigs(int broker, Map<String, String> configs) {
        brokerConfigs = brokerConfigs.with(broker, configs);
        configChanges.add(new MetadataChange.PutBrokerConfigs(broker, configs));
    }

    /** @param all the configs of all groups. The caller names each group whose configs have changed */
    void putConfigs(String group, GroupConfigs all) {
        groupConfigs = all;
        changedGroups.add(group);
    }

    void setMirrors(Map<String, MirrorImage> all) {
        mirrors = all;
    }

    /** The format that a broker needs. It counts even before the first broker of this release has had it stored. */
    int formatInUse() {
        return Math.max(format, PreviousRelease.METADATA_FORMAT);
    }

    void useFormat(int used) {
        format = Math.max(format, used);
    }

    void useStreamsGroups() {
        mayHaveStreamsGroups = true;
    }

    /** See {@link BrokerConfigs#withSharedDefaults}. */
    TopicImage withSharedDefaults(String topic) {
        return brokerConfigs.withSharedDefaults(topics.get(topic));
    }

    /** The image with the changes so far, except those of partitions. */
    MetadataImage image() {
        return new MetadataImage(
                first.version(),
                topics,
                brokers,
                nextProducerId,
                security,
                brokerConfigs,
                groupConfigs,
                mirrors,
                format,
                mayHaveStreamsGroups);
    }

    void put(BrokerImage broker) {
        brokers.put(broker.id(), broker);
        changedBrokers.add(broker.id());
    }

    void removeBroker(int id) {
        brokers.remove(id);
        changedBrokers.add(id);
    }

    /** @throws BrokerException {@link ErrorCode#UNKNOWN_TOPIC_OR_PARTITION} */
    PartitionImage partition(TopicPartition id) {
        PartitionImage changed = changedPartitions.get(id);
        if (changed != null) {
            return changed;
        }
        TopicImage topic = topics.get(id.topic());
        if (topic == null || id.partition() < 0 || id.partition() >= topic.partitionCount()) {
            throw new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, id + " does not exist");
        }
        return topic.replicas().get(id.partition());
    }

    /** The partitions to which {@code condition} applies, sorted. */
    List<TopicPartition> partitions(BiPredicate<TopicPartition, PartitionImage> condition) {
        List<TopicPartition> found = new ArrayList<>();
        forEachPartition((id, partition) -> {
            if (condition.test(id, partition)) {
                found.add(id);
            }
        });
        return found;
    }

    /** Visits all partitions, sorted. */
    void forEachPartition(BiConsumer<TopicPartition, PartitionImage> visitor) {
        for (TopicImage topic : topics.values()) {
            for (int number = 0; number < topic.partitionCount(); number++) {
                TopicPartition id = new TopicPartition(topic.name(), number);
                visitor.accept(
                        id, changedPartitions.getOrDefault(id, topic.replicas().get(number)));
            }
        }
    }

    /** Whether a broker, a topic, a partition or a config has changed. */
    boolean hasChanges() {
        return !(changedBrokers.isEmpty()
                && changedTopics.isEmpty()
                && changedPartitions.isEmpty()
                && changedGroups.isEmpty()
                && configChanges.isEmpty());
    }

    /** Changes a partition, which then has a leader if a replica can lead. */
    void change(TopicPartition id, Consumer<PartitionChange> decision) {
        PartitionImage before = partition(id);
        PartitionChange change = new PartitionChange(withSharedDefaults(id.topic()), before);
        decision.accept(change);
        change.elect(this::isActive);
        changedPartitions.put(id, change.build());
    }

    /** Takes a broker out of all ISRs. */
    void leaveIsrs(int broker) {
        List<TopicPartition> inSync = inSync(broker);
        inSync.forEach(id -> change(id, partition -> partition.removeFromIsr(broker)));
        leaver = inSync.isEmpty() ? leaver : OptionalInt.of(broker);
    }

    List<TopicPartition> inSync(int broker) {
        return partitions((id, partition) -> partition.isr().contains(broker));
    }

    /**
     * Elects leaders where the one that leads does not run, or where none leads though a replica can: it has just started, or
     * the last controller has ended before it had written all of its decision.
     */
    void electLeaders() {
        partitions((id, partition) -> partition.leader() == PartitionImage.NO_LEADER
                        ? Stream.of(partition.isr(), partition.elr())
                                .flatMap(List::stream)
                                .anyMatch(this::isActive)
                        : !isActive(partition.leader()))
                .forEach(id -> change(id, partition -> {}));
    }

    /** Their order matters if they do not fit into one entry of the metadata log: see {@link Decision#entries}. */
    List<MetadataChange> changes() {
        List<MetadataChange> changes = new ArrayList<>();
        if (format != first.format()) {
            changes.add(new MetadataChange.PutFormat(format));
        }
        if (mayHaveStreamsGroups != first.mayHaveStreamsGroups()) {
            changes.add(new MetadataChange.UseStreamsGroups());
        }
        changedBrokers.stream().filter(this::comesFirst).forEach(id -> changes.add(brokerChange(id)));
        for (String group : changedGroups) { // a group stops accepting a grown topic before that is deleted
            changes.add(new MetadataChange.PutGroupConfigs(group, groupConfigs.stored(group)));
        }
        changedTopics.forEach(name -> changes.add(topicChange(name)));
        partitionChanges().forEach(changes::add);
        changes.addAll(configChanges);
        securityChanges.forEach(change -> changes.add(new MetadataChange.ChangeSecurity(change)));
        changedBrokers.stream().filter(id -> !comesFirst(id)).forEach(id -> changes.add(brokerChange(id)));
        if (nextProducerId != first.nextProducerId()) {
            changes.add(new MetadataChange.PutNextProducerId(nextProducerId));
        }
        changes.addAll(mirrorChanges());
        return List.copyOf(changes);
    }

    private MetadataChange brokerChange(int id) {
        BrokerImage broker = brokers.get(id);
        return broker == null ? new MetadataChange.RemoveBroker(id) : new MetadataChange.PutBroker(broker);
    }

    private MetadataChange topicChange(String name) {
        TopicImage topic = topics.get(name);
        return topic == null
                ? new MetadataChange.RemoveTopic(name)
                : new MetadataChange.PutTopic(withPartitions(topic));
    }

    private Stream<MetadataChange> partitionChanges() {
        Map<TopicPartition, PartitionImage> single = new HashMap<>(changedPartitions);
        single.keySet().removeIf(id -> changedTopics.contains(id.topic()));
        List<LeaveIsrs> together = leaver.stream()
                .filter(broker -> inSync(broker).isEmpty())
                .mapToObj(broker -> takeLeaving(broker, single))
                .toList();
        return Stream.concat(
                single.entrySet().stream()
                        .sorted(Comparator.comparing(this::keepsLeader).thenComparing(Map.Entry.comparingByKey()))
                        .map(partition -> new MetadataChange.PutPartition(partition.getKey(), partition.getValue())),
                together.stream());
    }

    /** Takes out the changes that the result stands for. It has to follow the others, whose ISRs lack the broker by then. */
    private LeaveIsrs takeLeaving(int broker, Map<TopicPartition, PartitionImage> changed) {
        Map<String, List<Integer>> leaders = new TreeMap<>();
        int listed = 0;
        for (TopicPartition id : partitions((each, partition) -> changed.containsKey(each))) {
            PartitionImage before = topics.get(id.topic()).replicas().get(id.partition());
            boolean hasLed = before.leader() == broker;
            int leader = hasLed ? changed.get(id).leader() : before.leader();
            boolean fits = before.isr().contains(broker) && (!hasLed || listed < LeaveIsrs.MAX_LEADERS);
            if (fits && changed.remove(id, before.without(broker, leader)) && hasLed) {
                leaders.computeIfAbsent(id.topic(), topic -> new ArrayList<>()).add(leader);
                listed++;
            }
        }
        return new LeaveIsrs(broker, leaders);
    }

    /** Partitions with a new leader come first: nobody can use them meanwhile, and their replicas and clients have most to do. */
    private boolean keepsLeader(Map.Entry<TopicPartition, PartitionImage> changed) {
        TopicPartition id = changed.getKey();
        return topics.get(id.topic()).replicas().get(id.partition()).leader()
                == changed.getValue().leader();
    }

    /** They come last: a mirror is created after the producer ids have moved, and promoted after its topics are released. */
    private List<MetadataChange> mirrorChanges() {
        List<MetadataChange> changes = new ArrayList<>();
        for (String name : first.mirrors().keySet()) {
            if (!mirrors.containsKey(name)) {
                changes.add(new MetadataChange.RemoveMirror(name));
            }
        }
        for (MirrorImage mirror : mirrors.values()) {
            if (!mirror.equals(first.mirrors().get(mirror.name()))) {
                changes.add(new MetadataChange.PutMirror(mirror));
            }
        }
        return changes;
    }

    /** Whether partitions may be changed because of what has changed about this broker. */
    private boolean comesFirst(int broker) {
        return isActive(broker)
                || (brokers.containsKey(broker) && !first.brokers().containsKey(broker));
    }

    private TopicImage withPartitions(TopicImage topic) {
        return topic.withReplicas(
                topic.partitions().stream().map(this::partition).toList());
    }
}
