package io.minikafka.broker.metadata;

import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All metadata at one moment. Immutable. Topics and mirrors are sorted by name, brokers by id.
 *
 * @param version how many entries of the metadata log it contains; 0 without a cluster
 * @param brokers those of the cluster; empty without one
 * @param format the highest {@link MetadataFormat} that the cluster has used
 * @param mayHaveStreamsGroups set before the first streams group is stored, and never cleared
 */
public record MetadataImage(
        long version,
        Map<String, TopicImage> topics,
        Map<Integer, BrokerImage> brokers,
        long nextProducerId,
        SecurityImage security,
        BrokerConfigs brokerConfigs,
        GroupConfigs groupConfigs,
        Map<String, MirrorImage> mirrors,
        int format,
        boolean mayHaveStreamsGroups) {
    public static final MetadataImage EMPTY = new MetadataImage(Map.of(), 0);

    public MetadataImage {
        topics = Collections.unmodifiableSortedMap(new TreeMap<>(topics));
        brokers = Collections.unmodifiableMap(new TreeMap<>(brokers));
        mirrors = Collections.unmodifiableMap(new TreeMap<>(mirrors));
    }

    /** Metadata in which nobody has changed settings of brokers or groups, and without mirrors. */
    public MetadataImage(
            long version,
            Map<String, TopicImage> topics,
            Map<Integer, BrokerImage> brokers,
            long nextProducerId,
            SecurityImage security) {
        this(
                version,
                topics,
                brokers,
                nextProducerId,
                security,
                BrokerConfigs.EMPTY,
                GroupConfigs.EMPTY,
                Map.of(),
                MetadataFormat.FIRST,
                false);
    }

    /** The metadata of a broker without a cluster and without users. */
    public MetadataImage(Map<String, TopicImage> topics, long nextProducerId) {
        this(0, topics, Map.of(), nextProducerId, SecurityImage.EMPTY);
    }

    public List<Integer> brokerIds(Predicate<BrokerImage> wanted) {
        return BrokerImage.idsOf(brokers.values(), wanted);
    }

    public boolean isActive(int broker) {
        BrokerImage found = brokers.get(broker);
        return found != null && found.state() == BrokerImage.State.ACTIVE;
    }

    public Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** Empty also if the name belongs to another topic now. */
    public Optional<TopicImage> topic(String name, String topicId) {
        return topic(name).filter(topic -> topic.topicId().equals(topicId));
    }

    public Optional<PartitionImage> partition(TopicPartition id) {
        TopicImage topic = topics.get(id.topic());
        boolean exists = topic != null && id.partition() >= 0 && id.partition() < topic.partitionCount();
        return exists ? Optional.of(topic.replicas().get(id.partition())) : Optional.empty();
    }

    /** Those of all topics. */
    public Stream<PartitionImage> partitions() {
        return topics.values().stream().flatMap(topic -> topic.replicas().stream());
    }

    /**
     * The topic of this name.
     *
     * @throws BrokerException {@link ErrorCode#UNKNOWN_TOPIC_OR_PARTITION} if there is none
     */
    public TopicImage existing(String name) {
        return topic(name)
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + name + " does not exist"));
    }

    /**
     * The mirror of this name.
     *
     * @throws BrokerException {@link ErrorCode#RESOURCE_NOT_FOUND} if there is none
     */
    public MirrorImage existingMirror(String name) {
        MirrorImage mirror = mirrors.get(name);
        if (mirror == null) {
            throw BrokerException.ofElement(ErrorCode.RESOURCE_NOT_FOUND, "mirror " + name + " does not exist");
        }
        return mirror;
    }

    /** The same for a mirror whose topics may still change: once it seals them, it gets no further partitions. */
    MirrorImage openMirror(String name) {
        MirrorImage mirror = existingMirror(name);
        if (mirror.state().hasEnded()) {
            throw BrokerException.ofElement(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "mirror " + name + " is " + mirror.state() + " and copies no more");
        }
        return mirror;
    }

    /** The topics of a mirror, in the order of their names. */
    public List<TopicImage> topicsOf(String mirror) {
        return topics.values().stream()
                .filter(topic -> topic.mirror().isPresent()
                        && topic.mirror().get().mirror().equals(mirror))
                .toList();
    }

    /** Returns this metadata for another cluster, or without nodes for a single broker. */
    public MetadataImage movedTo(Map<Integer, BrokerImage> nodes, long newVersion, Map<String, TopicImage> placed) {
        return changed(copy -> {
            copy.version = newVersion;
            copy.topics = placed;
            copy.brokers = nodes;
        });
    }

    public MetadataImage withNextProducerId(long next) {
        return changed(copy -> copy.nextProducerId = next);
    }

    /** Returns this image with at least this format. */
    public MetadataImage withFormat(int least) {
        return changed(copy -> copy.format = Math.max(format, least));
    }

    MetadataImage withStreamsGroups() {
        return changed(copy -> copy.mayHaveStreamsGroups = true);
    }

    /** Without users, permissions, quotas and the source configs of mirrors, for everybody else than brokers. */
    public MetadataImage withoutSecurity() {
        return with(SecurityImage.EMPTY).withSourceConfigs(Map.of());
    }

    /** @param configs by mirror; one that is not named gets none */
    MetadataImage withSourceConfigs(Map<String, Map<String, String>> configs) {
        Map<String, MirrorImage> changed = new TreeMap<>(mirrors);
        for (MirrorImage mirror : mirrors.values()) { // a lambda would load the class in a broker without mirrors
            changed.put(mirror.name(), mirror.withSourceConfig(configs.getOrDefault(mirror.name(), Map.of())));
        }
        return withMirrors(changed);
    }

    MetadataImage with(MirrorImage mirror) {
        Map<String, MirrorImage> changed = new TreeMap<>(mirrors);
        changed.put(mirror.name(), mirror);
        return withMirrors(changed);
    }

    MetadataImage withMirrors(Map<String, MirrorImage> newMirrors) {
        return changed(copy -> copy.mirrors = newMirrors);
    }

    MetadataImage with(SecurityImage newSecurity) {
        return changed(copy -> copy.security = newSecurity);
    }

    /** How many partitions all topics have. */
    int partitionCount() {
        return topics.values().stream().mapToInt(TopicImage::partitionCount).sum();
    }

    /** Returns this image with {@code topic}, which replaces a topic of the same name. */
    MetadataImage with(TopicImage topic) {
        Map<String, TopicImage> changed = new TreeMap<>(topics);
        changed.put(topic.name(), topic);
        return with(changed);
    }

    MetadataImage with(Map<String, TopicImage> newTopics) {
        return changed(copy -> copy.topics = newTopics);
    }

    MetadataImage with(BrokerConfigs newConfigs) {
        return changed(copy -> copy.brokerConfigs = newConfigs);
    }

    MetadataImage with(GroupConfigs newConfigs) {
        return changed(copy -> copy.groupConfigs = newConfigs);
    }

    private MetadataImage changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new MetadataImage(
                copy.version,
                copy.topics,
                copy.brokers,
                copy.nextProducerId,
                copy.security,
                copy.brokerConfigs,
                copy.groupConfigs,
                copy.mirrors,
                copy.format,
                copy.mayHaveStreamsGroups);
    }

    /** The parts, so that some can be replaced. */
    private final class Copy {
        long version = version();
        Map<String, TopicImage> topics = topics();
        Map<Integer, BrokerImage> brokers = brokers();
        long nextProducerId = nextProducerId();
        SecurityImage security = security();
        BrokerConfigs brokerConfigs = brokerConfigs();
        GroupConfigs groupConfigs = groupConfigs();
        Map<String, MirrorImage> mirrors = mirrors();
        int format = format();
        boolean mayHaveStreamsGroups = mayHaveStreamsGroups();
    }
}
