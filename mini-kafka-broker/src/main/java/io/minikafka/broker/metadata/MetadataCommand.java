package io.minikafka.broker.metadata;

import io.minikafka.broker.security.SecurityChange;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A change of the metadata. Applying it is pure: the same commands in the same order always give the same image. */
public sealed interface MetadataCommand
        permits MetadataCommand.CreateTopic,
                MetadataCommand.CreatePartitions,
                MetadataCommand.RemovePartitions,
                MetadataCommand.BeginLeaderEpochs,
                MetadataCommand.AlterConfigs,
                MetadataCommand.DeleteTopic,
                MetadataCommand.AlterBrokerConfigs,
                MetadataCommand.AlterGroupConfigs,
                MetadataCommand.ChangeSecurity,
                MetadataCommand.ReserveProducerIds,
                MetadataCommand.UseFormat,
                MetadataCommand.UseStreamsGroups,
                FinishRestore,
                DeadLetterSources.Add,
                MirrorCommand {
    /**
     * Returns the image with this change.
     *
     * @throws BrokerException if the image does not allow the change
     */
    MetadataImage applyTo(MetadataImage image);

    /** Whether the image has this change already. Then it is refused, unless the answer to an earlier attempt was lost. */
    default boolean isDone(MetadataImage image) {
        return false;
    }

    /** The name of the topic that it changes; empty if it changes none. */
    default String name() {
        return "";
    }

    /** Returns a sorted copy of the configs with these changes. */
    static Map<String, String> edited(Map<String, String> before, Map<String, String> set, Set<String> unset) {
        Map<String, String> configs = new TreeMap<>(before);
        configs.keySet().removeAll(unset);
        configs.putAll(set);
        return configs;
    }

    /** Refuses to change a config that no longer has its expected value. It may have the new value already, so a repeated command passes. */
    private static void requireExpected(
            Map<String, String> expected, Map<String, String> before, Map<String, String> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        if (GroupConfigs.DEAD_LETTER_CONFIGS.stream().anyMatch(names::contains)) {
            names.addAll(GroupConfigs.DEAD_LETTER_CONFIGS);
        }
        for (String name : names) {
            if (!Objects.equals(before.get(name), expected.get(name))) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_UPDATE_VERSION, name + " was changed by another request at the same time");
            }
        }
    }

    private static BrokerException followsSource(TopicImage topic, String what) {
        String mirror = topic.mirror().orElseThrow().mirror();
        return BrokerException.ofElement(
                ErrorCode.POLICY_VIOLATION,
                "topic " + topic.name() + " gets " + what + " from the source of mirror " + mirror
                        + "; make the change there, or here after: mini-kafka mirror promote " + mirror);
    }

    /**
     * Creates a topic. The caller has checked its name and its counts.
     *
     * @param unset the counts for which the controller's settings apply
     */
    record CreateTopic(TopicImage topic, Unset unset) implements MetadataCommand {
        /** The counts that neither the client nor the settings of its broker have chosen. */
        public record Unset(boolean partitions, boolean replicationFactor) {
            public static final Unset NONE = new Unset(false, false);
        }

        public CreateTopic(TopicImage topic) {
            this(topic, Unset.NONE);
        }

        /** The command with the controller's defaults in place of the unset counts. */
        public CreateTopic withDefaults(int partitions, int replicationFactor) {
            TopicImage sized = unset.partitions() ? topic.withPartitions(partitions, List.of()) : topic;
            return new CreateTopic(unset.replicationFactor() ? sized.withReplicationFactor(replicationFactor) : sized);
        }

        @Override
        public String name() {
            return topic.name();
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            TopicImage existing = image.topics().get(topic.name());
            if (existing != null && existing.topicId().equals(topic.topicId())) {
                return image; // the same command again, because its first answer was lost
            }
            if (existing != null) {
                throw BrokerException.ofElement(
                        ErrorCode.TOPIC_ALREADY_EXISTS, "topic " + topic.name() + " already exists");
            }
            if (topic.mirror().isPresent()) {
                image.openMirror(topic.mirror().get().mirror());
            }
            for (TopicImage other : image.topics().values()) {
                if (other.topicId().equals(topic.topicId())) {
                    throw BrokerException.ofElement(
                            ErrorCode.TOPIC_ALREADY_EXISTS, "another topic has the id " + topic.topicId());
                }
                if (TopicNames.collide(topic.name(), other.name())) {
                    throw TopicNames.invalid("topic name \"" + topic.name() + "\" collides with topic " + other.name()
                            + ": names that differ only in . and _ are not allowed");
                }
            }
            return image.with(topic);
        }
    }

    /**
     * Adds partitions until the topic has {@code partitions}.
     *
     * @param replicas the brokers of each new partition in a cluster; empty if the controller chooses them
     */
    record CreatePartitions(String name, int partitions, List<List<Integer>> replicas) implements MetadataCommand {

        @Override
        public boolean isDone(MetadataImage image) {
            return image.topic(name)
                    .filter(topic -> topic.partitionCount() == partitions)
                    .isPresent();
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            TopicImage topic = image.existing(name);
            topic.requireRestored();
            if (topic.mirror().isPresent()) {
                throw followsSource(topic, "its partitions");
            }
            if (partitions <= topic.partitionCount()) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_PARTITIONS,
                        "topic " + name + " has " + topic.partitionCount()
                                + " partitions; allowed: more than that, not " + partitions);
            }
            int added = partitions - topic.partitionCount();
            if (!replicas.isEmpty() && replicas.size() != added) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "topic " + name + " has " + replicas.size() + " assignments for " + added
                                + " new partitions; allowed: one for each");
            }
            return image.with(topic.grownTo(partitions, replicas));
        }
    }

    /** Removes partitions that {@link CreatePartitions} has added, but whose logs could not be created. */
    record RemovePartitions(String name, String topicId, int partitions) implements MetadataCommand {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            TopicImage topic = image.existing(name);
            boolean applies = topic.topicId().equals(topicId) && topic.partitionCount() > partitions;
            return applies ? image.with(topic.withPartitions(partitions, List.of())) : image;
        }
    }

    /**
     * Only for a single broker: has all partitions of some topics go on in a new leader epoch.
     *
     * @param epochs by topic
     */
    record BeginLeaderEpochs(int broker, Map<String, Integer> epochs) implements MetadataCommand {

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            Map<String, TopicImage> topics = new TreeMap<>(image.topics());
            epochs.forEach((name, epoch) -> {
                TopicImage topic = image.existing(name);
                PartitionImage led = PartitionImage.create(List.of(broker)).inEpoch(epoch);
                topics.put(name, topic.withReplicas(Collections.nCopies(topic.partitionCount(), led)));
            });
            return image.with(topics);
        }
    }

    /**
     * Sets and unsets configs of a topic. The caller has checked them.
     *
     * @param expected the configs as the caller has read them. If present, the command fails with INVALID_UPDATE_VERSION if a
     *     config that it would change differs from these
     */
    record AlterConfigs(String name, Map<String, String> set, Set<String> unset, Optional<Map<String, String>> expected)
            implements MetadataCommand {
        public AlterConfigs(String name, Map<String, String> set, Set<String> unset) {
            this(name, set, unset, Optional.empty());
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            TopicImage topic = image.existing(name);
            Map<String, String> configs = edited(topic.configs(), set, unset);
            expected.ifPresent(read -> requireExpected(read, topic.configs(), configs));
            if (topic.mirror().isPresent()) {
                for (String followed : new TreeSet<>(TopicMirror.FOLLOWED_CONFIGS)) {
                    if (!Objects.equals(configs.get(followed), topic.configs().get(followed))) {
                        throw followsSource(topic, followed);
                    }
                }
            }
            TopicImage altered = topic.withConfigs(configs);
            // The caller's image may be stale, and this change deletes records. So the controller checks it, too.
            if (topic.isTiered() && !altered.isTiered() && !TopicImage.isTrue(configs, TopicImage.DELETE_ON_DISABLE)) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_CONFIG,
                        "topic " + name + ": turning off " + TopicImage.REMOTE_STORAGE
                                + " deletes the records that are only in the bucket; allowed: together with "
                                + TopicImage.DELETE_ON_DISABLE
                                + "=true. To keep them, set remote.log.copy.disable=true instead,"
                                + " with local.retention.ms=-2 and local.retention.bytes=-2");
            }
            return image.with(altered);
        }
    }

    /**
     * Deletes the topic of this name.
     *
     * @param topicId of the topic that the client means, so that a late or repeated command leaves a new topic of the name alone;
     *     empty if it is not known
     */
    record DeleteTopic(String name, String topicId) implements MetadataCommand {
        public DeleteTopic(String name) {
            this(name, "");
        }

        @Override
        public boolean isDone(MetadataImage image) {
            return image.topic(name)
                    .filter(topic -> topicId.isEmpty() || topic.topicId().equals(topicId))
                    .isEmpty();
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            Map<String, TopicImage> topics = new TreeMap<>(image.topics());
            topics.remove(image.existing(name).name());
            if (isDone(image)) {
                throw BrokerException.ofElement(
                        ErrorCode.INCONSISTENT_TOPIC_ID, "topic " + name + " was deleted and created again");
            }
            topics.replaceAll((same, topic) -> DeadLetterSources.beforeDeletionOf(name, topic, image));
            return image.with(topics).with(image.groupConfigs().withoutAcceptanceOf(name));
        }
    }

    /** Sets and unsets dynamic configs of a broker, or those of {@link BrokerConfigs#ALL}. The caller has checked them. */
    record AlterBrokerConfigs(int broker, Map<String, String> set, Set<String> unset) implements MetadataCommand {

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            Map<String, String> configs = edited(image.brokerConfigs().of(broker), set, unset);
            return image.with(image.brokerConfigs().with(broker, configs));
        }
    }

    /**
     * Sets and unsets configs of a group. The caller has checked names and values.
     *
     * @param expected as in {@link AlterConfigs}
     */
    record AlterGroupConfigs(
            String group, Map<String, String> set, Set<String> unset, Optional<Map<String, String>> expected)
            implements MetadataCommand {
        public AlterGroupConfigs(String group, Map<String, String> set, Set<String> unset) {
            this(group, set, unset, Optional.empty());
        }

        /** The dead-letter topic that it names. */
        public Optional<String> deadLetterTopic() {
            return Optional.ofNullable(set.get(GroupConfigs.DEAD_LETTER_TOPIC))
                    .map(String::trim)
                    .filter(topic -> !topic.isEmpty());
        }

        /** Returns the configs of the group with this change. */
        public Map<String, String> applyTo(Map<String, String> before) {
            return edited(before, set, unset);
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            Optional<String> named = deadLetterTopic();
            if (named.isPresent()
                    && named.flatMap(image::topic)
                            .filter(TopicImage::takesDeadLetters)
                            .isEmpty()) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_CONFIG,
                        "group " + group + ": " + GroupConfigs.DEAD_LETTER_TOPIC + " is " + named.get()
                                + "; allowed: a topic that exists and has " + TopicImage.TAKES_DEAD_LETTERS + "=true");
            }
            Map<String, String> stored =
                    new TreeMap<>(applyTo(image.groupConfigs().stored(group)));
            if (!GroupConfigs.namesDeadLetterTopic(stored)) {
                stored.remove(GroupConfigs.DEAD_LETTER_USER);
            }
            GroupConfigs after = image.groupConfigs().with(Map.of(group, stored));
            expected.ifPresent(
                    read -> requireExpected(read, image.groupConfigs().stored(group), stored));
            if (after.byGroup().size() > GroupConfigs.MAX_GROUPS) {
                throw BrokerException.ofElement(
                        ErrorCode.POLICY_VIOLATION,
                        "with group " + group + ", " + after.byGroup().size() + " groups would have configs; allowed: "
                                + GroupConfigs.MAX_GROUPS
                                + ". Remove those of deleted groups with mini-kafka groups prune-configs");
            }
            return image.with(after);
        }
    }

    /** Changes users, permissions or quotas. */
    record ChangeSecurity(SecurityChange change) implements MetadataCommand {

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            return image.with(change.applyTo(image.security()));
        }
    }

    /** Reserves producer ids before they are assigned, so that no id is assigned again after a restart. */
    record ReserveProducerIds(int count) implements MetadataCommand {

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            return image.withNextProducerId(image.nextProducerId() + count);
        }
    }

    /** Sets {@link MetadataImage#mayHaveStreamsGroups}. */
    record UseStreamsGroups() implements MetadataCommand {

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            return image.withStreamsGroups();
        }
    }

    /** Only for a cluster: stores that it uses a {@link MetadataFormat}. See {@link MetadataStore#useFormat}. */
    record UseFormat(int format) implements MetadataCommand {

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            return image.withFormat(format);
        }
    }
}
