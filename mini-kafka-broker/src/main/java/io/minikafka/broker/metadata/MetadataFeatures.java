package io.minikafka.broker.metadata;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.common.api.NodeRole;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Finds what older versions would misread in the metadata, or in the logs that it names. */
public final class MetadataFeatures {
    /** The least values of topic configs in the formats 1 and 2. */
    private static final Map<String, Long> FORMER_MINIMUMS =
            Map.of("max.message.bytes", 128L, "segment.index.bytes", 1024L, "retention.bytes", -1L);

    private static final Set<String> KAFKA_4_4_GROUP_CONFIGS = Set.of(
            "consumer.assignor.offload.enable",
            "streams.acceptable.recovery.lag",
            "streams.assignor.name",
            "streams.assignor.offload.enable",
            "streams.num.warmup.replicas",
            "streams.rack.aware.assignment.tags",
            "streams.task.offset.interval.ms");

    private MetadataFeatures() {}

    public static Set<FolderFeature> of(MetadataImage image) {
        Set<FolderFeature> features = EnumSet.noneOf(FolderFeature.class);
        addFormat(image.format(), features);
        if (image.mayHaveStreamsGroups()) {
            features.add(FolderFeature.STREAMS_GROUPS);
        }
        if (!image.security().isEmpty()) {
            features.add(FolderFeature.SECURITY);
        }
        if (image.security().hasGroupAcls()) {
            features.add(FolderFeature.USER_GROUPS);
        }
        for (Map<String, String> configs : image.brokerConfigs().byBroker().values()) {
            addBroker(configs, features);
        }
        for (Map<String, String> configs : image.groupConfigs().byGroup().values()) {
            addGroup(configs, features);
        }
        for (MirrorImage mirror : image.mirrors().values()) {
            add(mirror, features);
        }
        for (BrokerImage broker : image.brokers().values()) {
            add(broker, features);
        }
        for (TopicImage topic : image.topics().values()) {
            add(topic, features);
            if (image.brokers().isEmpty() && !topic.replicas().get(0).replicas().isEmpty()) {
                features.add(FolderFeature.CLUSTER); // leader epochs, from leave-cluster or a power cut
            }
        }
        return features;
    }

    public static Set<FolderFeature> of(MetadataEntry entry) {
        Set<FolderFeature> features = EnumSet.noneOf(FolderFeature.class);
        for (MetadataChange change : entry.changes()) {
            if (change instanceof MetadataChange.PutTopic put) {
                add(put.topic(), features);
            } else if (change instanceof MetadataChange.ChangeSecurity security) {
                features.add(FolderFeature.SECURITY);
                if (security.change().addsGroupAcls()) {
                    features.add(FolderFeature.USER_GROUPS);
                }
            } else if (change instanceof MetadataChange.PutBroker put) {
                add(put.broker(), features);
            } else if (change instanceof MetadataChange.PutBrokerConfigs put) {
                addBroker(put.configs(), features);
            } else if (change instanceof MetadataChange.PutGroupConfigs put) {
                addGroup(put.configs(), features);
            } else if (change instanceof MetadataChange.PutMirror put) {
                add(put.mirror(), features);
            } else if (change instanceof MetadataChange.UseStreamsGroups) {
                features.add(FolderFeature.STREAMS_GROUPS);
            } else if (change instanceof MetadataChange.PutFormat put) {
                addFormat(put.format(), features);
            }
        }
        return features;
    }

    private static void addBroker(Map<String, String> configs, Set<FolderFeature> features) {
        features.add(FolderFeature.BROKER_CONFIGS);
        if (governsDeletion(configs)) {
            features.add(FolderFeature.DELETION_SETTINGS);
        }
        if (hasLocalRetention(configs)) {
            features.add(FolderFeature.BUCKET);
        }
    }

    /** Older releases would ignore these dynamic settings, and could neither show nor unset them. */
    static boolean hasLocalRetention(Map<String, String> brokerConfigs) {
        return brokerConfigs.containsKey("log.local.retention.ms")
                || brokerConfigs.containsKey("log.local.retention.bytes");
    }

    /** Older releases would ignore these dynamic settings, and delete what they keep. */
    static boolean governsDeletion(Map<String, String> brokerConfigs) {
        return brokerConfigs.containsKey(BrokerConfigs.DELETION_PAUSED)
                || brokerConfigs.containsKey(BrokerConfigs.OFFSETS_RETENTION)
                || brokerConfigs.containsKey(BrokerConfigs.BUCKET_HISTORY);
    }

    private static void addGroup(Map<String, String> configs, Set<FolderFeature> features) {
        features.add(FolderFeature.GROUP_CONFIGS);
        if (configs.containsKey(GroupConfigs.ACCEPTED_GROWN_TOPICS)) {
            features.add(FolderFeature.GROWN_TOPICS);
        }
        if (configs.containsKey(GroupConfigs.DEAD_LETTER_USER)) {
            features.add(FolderFeature.DEAD_LETTER_USER);
        }
        if (hasUserWithGroups(configs)) {
            features.add(FolderFeature.USER_GROUPS);
        }
        if (hasKafka44GroupConfig(configs)) {
            features.add(FolderFeature.KAFKA_4_4_CONFIGS);
        }
    }

    static boolean hasUserWithGroups(Map<String, String> groupConfigs) {
        String user = groupConfigs.get(GroupConfigs.DEAD_LETTER_USER);
        return user != null && Access.hasGroups(user);
    }

    /** Older releases could not parse the configs of such a group. */
    static boolean hasKafka44GroupConfig(Map<String, String> groupConfigs) {
        return !Collections.disjoint(KAFKA_4_4_GROUP_CONFIGS, groupConfigs.keySet());
    }

    private static void addFormat(int format, Set<FolderFeature> features) {
        if (format >= MetadataFormat.STORED_FORMAT) {
            features.add(FolderFeature.METADATA_FORMAT_9);
        }
        if (format >= MetadataFormat.TENTH) {
            features.add(FolderFeature.METADATA_FORMAT_10);
        }
        if (format >= MetadataFormat.ELEVENTH) {
            features.add(FolderFeature.METADATA_FORMAT_11);
        }
        if (format >= MetadataFormat.TWELFTH) {
            features.add(FolderFeature.METADATA_FORMAT_12);
        }
        if (format >= MetadataFormat.NEWEST) {
            features.add(FolderFeature.METADATA_FORMAT_13);
        }
    }

    /** @param configs of a topic */
    static Set<FolderFeature> of(Map<String, String> configs) {
        Set<FolderFeature> features = EnumSet.noneOf(FolderFeature.class);
        if (TopicImage.isTrue(configs, TopicImage.REMOTE_STORAGE)) {
            features.add(FolderFeature.BUCKET);
        }
        for (Map.Entry<String, String> config : configs.entrySet()) {
            switch (config.getKey()) {
                case "min.insync.replicas",
                        "unclean.leader.election.enable",
                        "segment.jitter.ms",
                        "file.delete.delay.ms",
                        "preallocate" -> features.add(FolderFeature.NEWER_TOPIC_CONFIGS);
                case "cleanup.policy" -> {
                    if (config.getValue().replace(',', ' ').trim().isEmpty()) {
                        features.add(FolderFeature.NEWER_TOPIC_CONFIGS);
                    }
                }
                case "flush.ms" -> {
                    if (config.getValue().trim().matches("[+-]?0+")) {
                        features.add(FolderFeature.IMMEDIATE_FLUSH);
                    }
                }
                case "leader.replication.throttled.replicas",
                        "follower.replication.throttled.replicas",
                        "remote.storage.enable",
                        "remote.log.copy.disable",
                        "remote.log.delete.on.disable",
                        "local.retention.ms",
                        "local.retention.bytes" -> features.add(FolderFeature.KAFKA_TOPIC_CONFIGS);
                case TopicImage.CONSUMED_BY, TopicImage.TAKES_DEAD_LETTERS -> features.add(FolderFeature.QUEUE_TOPICS);
                case "confluent.key.schema.validation",
                        "confluent.value.schema.validation",
                        "schema.validation.content" -> features.add(FolderFeature.SCHEMAS);
                case "remote.copy.lag.ms", "remote.copy.lag.bytes", "max.decompressed.message.bytes" ->
                    features.add(FolderFeature.KAFKA_4_4_CONFIGS);
                default -> {
                    if (isBelowFormerMinimum(config.getKey(), config.getValue())) {
                        features.add(FolderFeature.KAFKA_TOPIC_CONFIGS);
                    }
                }
            }
        }
        return features;
    }

    private static boolean isBelowFormerMinimum(String name, String value) {
        Long minimum = FORMER_MINIMUMS.get(name);
        return minimum != null && Long.parseLong(value.trim()) < minimum;
    }

    private static void add(BrokerImage broker, Set<FolderFeature> features) {
        if (broker.role() != NodeRole.COMBINED) {
            features.add(FolderFeature.NODE_ROLES);
        }
    }

    private static void add(MirrorImage mirror, Set<FolderFeature> features) {
        features.add(FolderFeature.MIRRORS);
        if (!mirror.history().equals(MirrorHistory.EMPTY)) {
            features.add(FolderFeature.MIRROR_HISTORY);
        }
    }

    /** The topic of the transaction coordinator exists before the first transaction begins. */
    private static void add(TopicImage topic, Set<FolderFeature> features) {
        if (topic.name().equals(TopicNames.TRANSACTION_STATE)) {
            features.add(FolderFeature.TRANSACTIONS);
        }
        if (topic.mirror().isPresent() && !topic.mirror().get().progress().isEmpty()) {
            features.add(FolderFeature.MIRROR_HISTORY);
        }
        if (topic.initialPartitions() > 0) {
            features.add(FolderFeature.GROWN_TOPICS);
        }
        if (topic.restore().isPresent()) {
            features.add(FolderFeature.RESTORED_TOPICS);
        }
        if (topic.keepsSchemas()) {
            features.add(FolderFeature.SCHEMAS);
        }
        features.addAll(of(topic.configs()));
    }
}
