package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeConfigs.Entry;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;

/** Describes the configs of topics and the settings of the broker, each with its source. Threads: any. */
public final class ConfigViews {
    private static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";

    private final MetadataStore metadata;
    private final BrokerSettings broker;
    private final InternalConfigs internal;

    public ConfigViews(MetadataStore metadata, BrokerSettings broker, InternalConfigs internal) {
        this.metadata = metadata;
        this.broker = broker;
        this.internal = internal;
    }

    /**
     * All settings of the broker. They are read-only: a change needs a restart.
     *
     * @throws BrokerException {@link ErrorCode#CLUSTER_AUTHORIZATION_FAILED}
     */
    public List<Entry> broker(Access access) {
        access.requireCluster(AclOperation.DESCRIBE_CONFIGS);
        return broker.keys().stream()
                .map(key -> new Entry(
                        key.name(),
                        effective(key.name(), broker.valueOf(key)),
                        effective(key.name(), key.defaultText()),
                        broker.sourceOf(key).wireName(),
                        true,
                        key.type(),
                        key.meaning()))
                .toList();
    }

    /** What -1 means for a new topic now. Kafka's tools do not know that these settings may be -1. */
    private String effective(String name, String value) {
        int replicas = Math.max(1, Math.min(3, metadata.image().brokers().size()));
        return switch (value.equals("-1") ? name : "") {
            case "default.replication.factor" -> Integer.toString(replicas);
            case MIN_INSYNC_REPLICAS -> Integer.toString((replicas + 1) / 2);
            default -> value;
        };
    }

    private static String effective(TopicImage topic, String name, String value) {
        PartitionImage first = topic.replicas().get(0);
        int replicas = Math.max(1, first.replicas().size() - first.adding().size());
        return name.equals(MIN_INSYNC_REPLICAS) && value.equals("-1") ? Integer.toString((replicas + 1) / 2) : value;
    }

    /**
     * All configs of a topic. The default of each is the broker's setting.
     *
     * @param operation for which the client wants them
     * @throws BrokerException {@link ErrorCode#TOPIC_AUTHORIZATION_FAILED}, {@link ErrorCode#UNKNOWN_TOPIC_OR_PARTITION}
     */
    public List<Entry> topic(Access access, AclOperation operation, String name) {
        TopicImage topic = metadata.topic(access, operation, name);
        Map<String, String> base = internal.base(topic);
        Map<String, String> set = internal.of(topic);
        return TopicConfig.settings().stream()
                .map(setting -> entry(topic, setting, base, set))
                .toList();
    }

    /**
     * Whether the {@code cleanup.policy} of a partition has {@code compact} without {@code delete}. False if it does not exist, or the
     * client may not delete its records.
     */
    public boolean isOnlyCompacted(Access access, TopicPartition partition) {
        return metadata.image()
                .topic(partition.topic())
                .filter(topic -> partition.partition() >= 0 && partition.partition() < topic.partitionCount())
                .filter(topic -> access.allows(AclOperation.DELETE, ResourceType.TOPIC, topic.name()))
                .filter(topic -> TopicConfig.isOnlyCompacted(internal.of(topic), broker))
                .isPresent();
    }

    private Entry entry(TopicImage topic, TopicSetting<?> setting, Map<String, String> base, Map<String, String> set) {
        String name = setting.topicKey().name();
        boolean alterable = internal.isAlterable(topic, name);
        ConfigSource source = base.containsKey(name) ? ConfigSource.BROKER : broker.sourceOf(setting.brokerKey());
        if (alterable && topic.configs().containsKey(name)) {
            source = ConfigSource.TOPIC;
        }
        String fallback = base.getOrDefault(name, broker.valueOf(setting.brokerKey()));
        return new Entry(
                name,
                effective(topic, name, set.getOrDefault(name, fallback)),
                effective(topic, name, fallback),
                source.wireName(),
                !alterable,
                setting.brokerKey().type(),
                setting.brokerKey().meaning());
    }
}
