package io.minikafka.broker.topic.config;

import static io.minikafka.broker.metadata.BrokerConfigs.MIN_INSYNC_REPLICAS;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.overload.ThreadCounts;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.ConfigView.Synonym;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeConfigs.Entry;
import io.minikafka.common.config.Key;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the configs of topics and groups and the settings of the broker, each with its source. Threads: any. */
public record ConfigViews(
        MetadataStore metadata, BrokerSettings broker, TopicDefaults defaults, InternalConfigs internal, Path dataDir) {
    private static final String DEFAULT_REPLICAS = "default.replication.factor";

    /**
     * All settings of this broker.
     *
     * @throws BrokerException {@link ErrorCode#CLUSTER_AUTHORIZATION_FAILED}
     */
    public List<ConfigView> broker(Access access, AclOperation operation) {
        access.requireCluster(operation);
        return views(brokerKeys(), defaults.brokerId());
    }

    private Stream<Key<?>> brokerKeys() {
        return Stream.concat(broker.keys().stream(), DynamicKeys.EXTRA.stream());
    }

    /** The same for the settings that can be changed for all brokers, without what is set for this one alone. */
    public List<ConfigView> allBrokers(Access access, AclOperation operation) {
        access.requireCluster(operation);
        return views(DynamicKeys.ALL.stream(), BrokerConfigs.ALL);
    }

    /** The same for Kafka's names of facts that have another name here, or are no setting. They are read-only. */
    public List<ConfigView> kafkaNames(Access access) {
        access.requireCluster(AclOperation.DESCRIBE_CONFIGS);
        return KafkaNames.of(broker, defaults.brokerId(), dataDir);
    }

    /** Those of {@link #kafkaNames} that the broker was started with, and that {@link #broker} does not have. */
    public List<ConfigView> givenKafkaNames(Access access) {
        return kafkaNames(access).stream()
                .filter(view -> broker.given().containsKey(view.entry().name))
                .filter(view -> brokerKeys().noneMatch(key -> key.name().equals(view.entry().name)))
                .toList();
    }

    private List<ConfigView> views(Stream<Key<?>> keys, int brokerId) {
        BrokerConfigs dynamic = metadata.image().brokerConfigs();
        return keys.map(key -> view(key, synonyms(key, dynamic, brokerId))).toList();
    }

    private ConfigView view(Key<?> key, List<Synonym> synonyms) {
        Synonym first = synonyms.get(0);
        boolean isDynamic =
                first.source() == ConfigSource.DYNAMIC_BROKER || first.source() == ConfigSource.DYNAMIC_DEFAULT;
        Entry entry = new Entry(
                key.name(),
                effective(key.name(), first.value()),
                effective(key.name(), isDynamic ? synonyms.get(1).value() : key.defaultText()),
                first.source().wireName(),
                !DynamicKeys.ALL.contains(key),
                key.type(),
                key.meaning());
        return new ConfigView(entry, synonyms);
    }

    /** In Kafka's order of precedence. The last one is the built-in default. */
    private List<Synonym> synonyms(Key<?> key, BrokerConfigs dynamic, int brokerId) {
        String name = key.name();
        List<Synonym> synonyms = new ArrayList<>();
        if (brokerId != BrokerConfigs.ALL && dynamic.of(brokerId).containsKey(name)) {
            synonyms.add(new Synonym(name, dynamic.of(brokerId).get(name), ConfigSource.DYNAMIC_BROKER));
        }
        if (dynamic.of(BrokerConfigs.ALL).containsKey(name)) {
            synonyms.add(new Synonym(name, dynamic.of(BrokerConfigs.ALL).get(name), ConfigSource.DYNAMIC_DEFAULT));
        }
        if (broker.sourceOf(name) != ConfigSource.DEFAULT && !DynamicKeys.THROTTLES.contains(key)) {
            synonyms.add(new Synonym(name, broker.valueOf(key), broker.sourceOf(name)));
        }
        synonyms.add(new Synonym(name, key.defaultText(), ConfigSource.DEFAULT));
        return synonyms;
    }

    private int defaultReplicas() {
        return broker.key(DEFAULT_REPLICAS)
                .map(key -> Integer.parseInt(broker.valueOf(key).strip()))
                .orElse(-1);
    }

    /** What -1 means now. Kafka's tools do not know that these settings may be -1. */
    private String effective(String name, String value) {
        int replicas = Math.max(1, Math.min(3, metadata.brokers().size()));
        return switch (value.equals("-1") ? name : "") {
            case "num.network.threads" -> Integer.toString(ThreadCounts.eventLoops());
            case DEFAULT_REPLICAS -> Integer.toString(replicas);
            case "offsets.topic.replication.factor", "transaction.state.log.replication.factor" ->
                Integer.toString(defaultReplicas() > 3 ? defaultReplicas() : replicas);
            case MIN_INSYNC_REPLICAS, "transaction.state.log.min.isr" -> Integer.toString((replicas + 1) / 2);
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
    public List<ConfigView> topic(Access access, AclOperation operation, String name) {
        TopicImage topic = metadata.topic(access, operation, name);
        BrokerConfigs dynamic = metadata.image().brokerConfigs();
        Map<String, String> current = defaults.with(dynamic);
        List<ConfigView> views = new ArrayList<>();
        for (TopicSetting<?> setting : TopicSettings.ALL) {
            String config = setting.topicKey().name();
            Key<?> key = setting.brokerKey();
            if (topic.isInternal() && config.equals(MIN_INSYNC_REPLICAS)) { // only the broker sets it, at the creation
                String own = topic.configs().getOrDefault(config, key.defaultText());
                views.add(view(topic, config, key, own, List.of(new Synonym(config, own, ConfigSource.BROKER))));
            } else {
                views.add(view(topic, config, key, current.get(config), synonyms(key, dynamic, defaults.brokerId())));
            }
        }
        for (Key<?> key : TopicOnlyConfigs.KEYS) {
            views.add(view(topic, key.name(), key, key.defaultText(), builtIn(key)));
        }
        return views;
    }

    /** The read-only entry that tells a mirror that a topic has grown; empty if it has not. Throws as {@link #topic} does. */
    public Optional<ConfigView> initialPartitions(Access access, String name) {
        return Optional.of(metadata.topic(access, AclOperation.DESCRIBE_CONFIGS, name))
                .filter(TopicImage::hasGrown)
                .map(topic -> new Entry(
                        TopicImage.INITIAL_PARTITIONS,
                        Integer.toString(topic.initialPartitions()),
                        "",
                        ConfigSource.DEFAULT.wireName(),
                        true,
                        "int",
                        "Number of partitions before the topic first grew"))
                .map(entry -> ConfigView.of(entry, ConfigSource.DEFAULT));
    }

    /**
     * All configs of a group, which need not exist.
     *
     * @throws BrokerException {@link ErrorCode#GROUP_AUTHORIZATION_FAILED}; see {@link GroupConfigs#checkId}
     */
    public List<ConfigView> group(Access access, AclOperation operation, String group) {
        return groupViews(stored(access, operation, group)).toList();
    }

    /** As {@link #group}, and the {@link GroupConfigs#DEAD_LETTER_USER} of the same moment, if there is one. */
    public List<ConfigView> groupWithDeadLetterUser(Access access, String group) {
        Map<String, String> stored = stored(access, AclOperation.DESCRIBE_CONFIGS, group);
        Stream<ConfigView> user = Stream.ofNullable(stored.get(GroupConfigs.DEAD_LETTER_USER))
                .map(value -> new Entry(
                        GroupConfigs.DEAD_LETTER_USER,
                        value,
                        "",
                        ConfigSource.GROUP.wireName(),
                        true,
                        "string",
                        "Host and principal of the user who has set the dead-letter topic"))
                .map(entry -> ConfigView.of(entry, ConfigSource.GROUP));
        return Stream.concat(groupViews(stored), user).toList();
    }

    private Map<String, String> stored(Access access, AclOperation operation, String group) {
        access.require(operation, ResourceType.GROUP, group);
        GroupConfigs.checkId(group);
        return metadata.image().groupConfigs().stored(group);
    }

    private Stream<ConfigView> groupViews(Map<String, String> stored) {
        return GroupConfigKeys.ALL.stream().map(key -> view(key, stored));
    }

    /** The groups that have configs. The client needs DESCRIBE_CONFIGS on the cluster. */
    public Set<String> groups(Access access) {
        access.requireCluster(AclOperation.DESCRIBE_CONFIGS);
        return metadata.image().groupConfigs().byGroup().keySet();
    }

    private ConfigView view(Key<?> key, Map<String, String> ofGroup) {
        Key<?> inherited =
                broker.defaultOf(key).or(() -> DynamicKeys.defaultOf(key)).orElse(key);
        List<Synonym> synonyms = synonyms(inherited, metadata.image().brokerConfigs(), defaults.brokerId());
        String fallback = synonyms.get(0).value();
        if (ofGroup.containsKey(key.name())) {
            synonyms.add(0, new Synonym(key.name(), ofGroup.get(key.name()), ConfigSource.GROUP));
        }
        Synonym first = synonyms.get(0);
        return new ConfigView(
                new Entry(
                        key.name(),
                        first.value(),
                        fallback,
                        first.source().wireName(),
                        false,
                        key.type(),
                        inherited.meaning()),
                synonyms);
    }

    private static List<Synonym> builtIn(Key<?> key) {
        return List.of(new Synonym(key.name(), key.defaultText(), ConfigSource.DEFAULT));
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
                .filter(topic -> TopicConfig.isOnlyCompacted(
                        internal.of(topic), defaults.with(metadata.image().brokerConfigs())))
                .isPresent();
    }

    /** @param inherited the places that {@code defaultValue} comes from */
    private ConfigView view(TopicImage topic, String name, Key<?> key, String defaultValue, List<Synonym> inherited) {
        boolean alterable = internal.isAlterable(topic, name);
        Map<String, String> base = internal.base(topic);
        String fallback = base.getOrDefault(name, defaultValue);
        String value = fallback;
        List<Synonym> synonyms = new ArrayList<>();
        if (alterable && topic.configs().containsKey(name)) {
            value = topic.configs().get(name);
            synonyms.add(new Synonym(name, value, ConfigSource.TOPIC));
        }
        synonyms.addAll(
                base.containsKey(name) ? List.of(new Synonym(key.name(), fallback, ConfigSource.BROKER)) : inherited);
        Entry entry = new Entry(
                name,
                effective(topic, name, value),
                effective(topic, name, fallback),
                synonyms.get(0).source().wireName(),
                !alterable,
                key.type(),
                key.meaning());
        return new ConfigView(entry, synonyms);
    }
}
