package io.minikafka.broker.metadata;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A topic in the metadata.
 *
 * @param topicId unique: a topic that is deleted and created again gets another id
 * @param replicas of each partition, in the order of their numbers
 * @param replicationFactor how many replicas each partition should have; a cluster with fewer brokers creates fewer
 * @param configs the configs that were set for this topic
 * @param createdMs time of creation; {@link #UNKNOWN} if an older version created the topic
 * @param mirror present while a mirror copies the topic from another cluster
 * @param initialPartitions the number of partitions before the topic first grew, here or at the source of its mirror; 0 if it is not recorded
 * @param restore present if the topic was created from a restore point
 * @param deadLetterSources see {@link DeadLetterSources}
 */
public record TopicImage(
        String name,
        String topicId,
        List<PartitionImage> replicas,
        int replicationFactor,
        Map<String, String> configs,
        long createdMs,
        Optional<TopicMirror> mirror,
        int initialPartitions,
        Optional<TopicRestore> restore,
        List<String> deadLetterSources) {
    public static final long UNKNOWN = -1;
    public static final String TAKES_DEAD_LETTERS = "errors.deadletterqueue.group.enable";
    public static final String CONSUMED_BY = "retention.consumed.by";
    public static final String REMOTE_STORAGE = "remote.storage.enable";
    public static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    /** The name by which a mirror asks DescribeConfigs for {@link #initialPartitions}. It cannot be set. */
    public static final String INITIAL_PARTITIONS = "initial.partitions";

    public TopicImage {
        replicas = List.copyOf(replicas);
        deadLetterSources = List.copyOf(deadLetterSources);
        configs = Collections.unmodifiableMap(new TreeMap<>(configs));
    }

    /** A topic that is not mirrored and has not grown. */
    public TopicImage(
            String name,
            String topicId,
            List<PartitionImage> replicas,
            int replicationFactor,
            Map<String, String> configs,
            long createdMs) {
        this(
                name,
                topicId,
                replicas,
                replicationFactor,
                configs,
                createdMs,
                Optional.empty(),
                0,
                Optional.empty(),
                List.of());
    }

    /** A topic of a broker without a cluster. */
    public TopicImage(
            String name,
            String topicId,
            int partitionCount,
            int replicationFactor,
            Map<String, String> configs,
            long createdMs) {
        this(
                name,
                topicId,
                Collections.nCopies(partitionCount, PartitionImage.WITHOUT_CLUSTER),
                replicationFactor,
                configs,
                createdMs);
    }

    /**
     * The first {@code count} partitions, or further ones.
     *
     * @param chosen the brokers of the further ones; empty if nothing is decided about them yet
     */
    TopicImage withPartitions(int count, List<List<Integer>> chosen) {
        List<PartitionImage> changed = new ArrayList<>(replicas.subList(0, Math.min(count, replicas.size())));
        chosen.forEach(brokers -> changed.add(PartitionImage.chosen(brokers)));
        changed.addAll(Collections.nCopies(count - changed.size(), PartitionImage.WITHOUT_CLUSTER));
        return withReplicas(changed);
    }

    /** As {@link #withPartitions}, for a topic that may have records. It never removes partitions. */
    TopicImage grownTo(int count, List<List<Integer>> chosen) {
        if (count <= partitionCount()) {
            return this;
        }
        // A topic that a mirror has taken over may not have reached the initial partitions of its source yet.
        boolean isRecorded = hasGrown() || (mirror.isPresent() && initialPartitions > 0);
        return withPartitions(count, chosen).withInitialPartitions(isRecorded ? initialPartitions : partitionCount());
    }

    public TopicImage withInitialPartitions(int count) {
        return changed(copy -> copy.initialPartitions = count);
    }

    TopicImage withConfigs(Map<String, String> newConfigs) {
        return changed(copy -> copy.configs = newConfigs);
    }

    public TopicImage withReplicationFactor(int newFactor) {
        return changed(copy -> copy.replicationFactor = newFactor);
    }

    public TopicImage withReplicas(List<PartitionImage> newReplicas) {
        return changed(copy -> copy.replicas = newReplicas);
    }

    public TopicImage withMirror(Optional<TopicMirror> newMirror) {
        return changed(copy -> copy.mirror = newMirror);
    }

    public TopicImage withRestore(TopicRestore from) {
        return changed(copy -> copy.restore = Optional.of(from));
    }

    public TopicImage withDeadLetterSources(List<String> sources) {
        return changed(copy -> copy.deadLetterSources = sources);
    }

    public boolean isBeingRestored() {
        return restore.isPresent() && !restore.get().isFinished();
    }

    void requireRestored() {
        if (isBeingRestored()) {
            throw BrokerException.ofElement(
                    ErrorCode.POLICY_VIOLATION, restore.get().unfinished(name));
        }
    }

    public int partitionCount() {
        return replicas.size();
    }

    /** False while the mirror's takeover is not confirmed, because the topic may still turn out to have records of its own. */
    public boolean isCopiedBy(String mirrorName) {
        return mirror.filter(copy -> copy.confirmed() && copy.mirror().equals(mirrorName))
                .isPresent();
    }

    /** Whether partitions were added, so that the old and the new records of a key may be in different partitions. */
    public boolean hasGrown() {
        return initialPartitions > 0 && partitionCount() > initialPartitions;
    }

    /**
     * How many replicas must have a record before it is committed: {@code min.insync.replicas}, but never more than there
     * are. Replicas that are being added do not count yet.
     */
    public int minInsyncReplicas(int replicaCount) {
        int configured = Integer.parseInt(configs.getOrDefault("min.insync.replicas", "-1"));
        return Math.min(configured == -1 ? (replicaCount + 1) / 2 : configured, replicaCount);
    }

    /** Whether share groups may write their dead letters to it. */
    public boolean takesDeadLetters() {
        return isTrue(configs, TAKES_DEAD_LETTERS);
    }

    /** Whether its old records may exist only in the bucket. */
    public boolean isTiered() {
        return isTrue(configs, REMOTE_STORAGE) && !isInternal();
    }

    /** Reads a boolean config whose default is false. */
    public static boolean isTrue(Map<String, String> configs, String name) {
        return Boolean.parseBoolean(configs.getOrDefault(name, "").trim());
    }

    public boolean isInternal() {
        return TopicNames.isInternal(name, topicId);
    }

    /** Whether it is the topic of the schema registry. */
    public boolean keepsSchemas() {
        return name.equals(TopicNames.SCHEMAS) && isInternal();
    }

    public List<TopicPartition> partitions() {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int partition = 0; partition < partitionCount(); partition++) {
            partitions.add(new TopicPartition(name, partition));
        }
        return partitions;
    }

    private TopicImage changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new TopicImage(
                name,
                topicId,
                copy.replicas,
                copy.replicationFactor,
                copy.configs,
                createdMs,
                copy.mirror,
                copy.initialPartitions,
                copy.restore,
                copy.deadLetterSources);
    }

    /** The parts that a command can replace. */
    private final class Copy {
        List<PartitionImage> replicas = replicas();
        int replicationFactor = replicationFactor();
        Map<String, String> configs = configs();
        Optional<TopicMirror> mirror = mirror();
        int initialPartitions = initialPartitions();
        Optional<TopicRestore> restore = restore();
        List<String> deadLetterSources = deadLetterSources();
    }
}
