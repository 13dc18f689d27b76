package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.topic.config.StreamsSettings.OffsetReports;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The settings that apply to a group now: its configs in the metadata, and the broker's defaults for the rest.
 *
 * <p>Threads: any. Each instance has a cache of its own, and no other state.
 */
public final class GroupSettings {
    private final MetadataStore metadata;
    private final BrokerSettings broker;
    private volatile Cache cache; // null before the first share group; replaced by whoever sees newer configs

    /** The groups without configs share the entry of the empty name. */
    private record Cache(GroupConfigs source, Map<String, ShareSettings> parsed) {}

    public GroupSettings(MetadataStore metadata, BrokerSettings broker) {
        this.metadata = metadata;
        this.broker = broker;
    }

    /** Cheap enough for each request. */
    @SuppressWarnings("ReferenceEquality") // images share the object until a config of a group changes
    public ShareSettings share(String group) {
        GroupConfigs configs = metadata.image().groupConfigs();
        Cache current = cache;
        if (current == null || current.source != configs) {
            current = new Cache(configs, new ConcurrentHashMap<>());
            cache = current;
        }
        Map<String, String> stored = configs.stored(group);
        return current.parsed.computeIfAbsent(
                stored.isEmpty() ? "" : group,
                name -> ShareSettings.of(parse(configs.of(group)), deadLetterUser(stored)));
    }

    private Optional<String> deadLetterUser(Map<String, String> stored) {
        boolean isAutomatic = !stored.containsKey(GroupConfigs.DEAD_LETTER_TOPIC)
                && Boolean.parseBoolean(
                        broker.valueOf(GroupDefaults.DEAD_LETTERS).trim());
        return Optional.ofNullable(isAutomatic ? GroupConfigs.EVERY_USER : stored.get(GroupConfigs.DEAD_LETTER_USER));
    }

    /** Cheap enough for each heartbeat. */
    public StreamsSettings streams(String group, int maxSize) {
        return new StreamsSettings(
                effective(group, GroupDefaults.STREAMS_SESSION_MS),
                effective(group, GroupDefaults.STREAMS_HEARTBEAT_MS),
                own(group, GroupDefaults.STREAMS_HEARTBEAT_MS).isPresent()
                        || broker.given().containsKey(GroupDefaults.STREAMS_HEARTBEAT_MS.name()),
                effective(group, GroupDefaults.STREAMS_STANDBYS),
                effective(group, GroupDefaults.STREAMS_DELAY_MS),
                maxSize,
                acceptedGrownTopics(group),
                offsetReports(group));
    }

    private OffsetReports offsetReports(String group) {
        String lag = metadata.image().groupConfigs().of(group).get("streams.acceptable.recovery.lag");
        return new OffsetReports(
                own(group, "streams.task.offset.interval.ms").orElse(OffsetReports.DEFAULT.intervalMs()),
                lag == null ? OffsetReports.DEFAULT.acceptableRecoveryLag() : Long.parseLong(lag.trim()));
    }

    private List<String> acceptedGrownTopics(String group) {
        Key<List<String>> key = GroupConfigKeys.ACCEPTED_GROWN_TOPICS;
        String text = metadata.image().groupConfigs().of(group).get(key.name());
        return text == null ? List.of() : TopicConfig.parse(key, text);
    }

    /** The group's own {@code consumer.session.timeout.ms}. */
    public OptionalInt consumerSessionTimeoutMs(String group) {
        return own(group, "consumer.session.timeout.ms");
    }

    /** The group's own {@code consumer.heartbeat.interval.ms}. */
    public OptionalInt consumerHeartbeatIntervalMs(String group) {
        return own(group, "consumer.heartbeat.interval.ms");
    }

    /** Parses the configs, or throws a {@code ConfigException} that names every wrong one. */
    public Settings parse(Map<String, String> configs) {
        Map<String, String> texts = new HashMap<>(configs);
        for (Key<?> key : GroupConfigKeys.ALL) {
            broker.defaultOf(key).ifPresent(inherited -> texts.putIfAbsent(key.name(), broker.valueOf(inherited)));
        }
        return Settings.parse(GroupConfigKeys.ALL, texts);
    }

    private int effective(String group, Key<Integer> brokerDefault) {
        return own(group, brokerDefault)
                .orElseGet(() -> Integer.parseInt(broker.valueOf(brokerDefault).trim()));
    }

    private OptionalInt own(String group, Key<Integer> brokerDefault) {
        return own(group, brokerDefault.name().substring(GroupDefaults.PREFIX.length()));
    }

    private OptionalInt own(String group, String name) {
        String value = metadata.image().groupConfigs().of(group).get(name);
        return value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value.trim()));
    }
}
