package io.minikafka.broker.topic.config;

import static io.minikafka.broker.topic.config.TopicSettings.CLEANUP_POLICY;
import static io.minikafka.broker.topic.config.TopicSettings.COMPACT;
import static io.minikafka.broker.topic.config.TopicSettings.COMPRESSION_TYPE;
import static io.minikafka.broker.topic.config.TopicSettings.DELETE;
import static io.minikafka.broker.topic.config.TopicSettings.DELETE_RETENTION_MS;
import static io.minikafka.broker.topic.config.TopicSettings.FLUSH_MESSAGES;
import static io.minikafka.broker.topic.config.TopicSettings.FLUSH_MS;
import static io.minikafka.broker.topic.config.TopicSettings.FLUSH_POLICY;
import static io.minikafka.broker.topic.config.TopicSettings.GZIP_LEVEL;
import static io.minikafka.broker.topic.config.TopicSettings.INDEX_INTERVAL_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.LZ4_LEVEL;
import static io.minikafka.broker.topic.config.TopicSettings.MAX_COMPACTION_LAG_MS;
import static io.minikafka.broker.topic.config.TopicSettings.MAX_MESSAGE_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.MIN_CLEANABLE_RATIO;
import static io.minikafka.broker.topic.config.TopicSettings.MIN_COMPACTION_LAG_MS;
import static io.minikafka.broker.topic.config.TopicSettings.RETENTION_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.RETENTION_MS;
import static io.minikafka.broker.topic.config.TopicSettings.SEGMENT_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.SEGMENT_INDEX_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.SEGMENT_MS;
import static io.minikafka.broker.topic.config.TopicSettings.TIMESTAMP_AFTER_MAX_MS;
import static io.minikafka.broker.topic.config.TopicSettings.TIMESTAMP_BEFORE_MAX_MS;
import static io.minikafka.broker.topic.config.TopicSettings.TIMESTAMP_TYPE;
import static io.minikafka.broker.topic.config.TopicSettings.ZSTD_LEVEL;

import io.minikafka.broker.config.kafka.KafkaSetting;
import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.TimestampType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The configs of one topic: its own, and the broker's defaults for the rest.
 *
 * @param localRetention present if the topic is tiered. It never exceeds the retention of {@code log}, which then includes the bucket
 */
public record TopicConfig(
        LogConfig log,
        int maxMessageBytes,
        TopicCompression compression,
        TimestampBounds timestamps,
        Optional<Validation> validation,
        Optional<RetentionConfig> localRetention,
        QueueRetention queues) {
    /** What needs the id of a schema, and whether it must also fit that schema. */
    public record Validation(boolean keys, boolean values, boolean content) {}

    /** The longest string of Kafka's protocol. */
    public static final int MAX_VALUE_CHARS = Short.MAX_VALUE;

    /** The interval of flush policy {@code interval} if {@code flush.ms} has no limit. */
    private static final long FLUSH_INTERVAL_MS = 1000;

    /** The configs of a topic: those whose default is a setting of the broker, and then the rest. */
    public static final List<Key<?>> KEYS = keys(TopicSetting::topicKey, TopicOnlyConfigs.KEYS);

    /** The broker settings that are the defaults of the first {@link #KEYS}, in the same order. */
    public static final List<Key<?>> BROKER_KEYS = keys(TopicSetting::brokerKey, List.of());

    private static List<Key<?>> keys(Function<TopicSetting<?>, Key<?>> side, List<Key<?>> more) {
        List<Key<?>> keys = new ArrayList<>();
        for (TopicSetting<?> setting : TopicSettings.ALL) {
            keys.add(side.apply(setting));
        }
        keys.addAll(more);
        return List.copyOf(keys);
    }

    /** The default value of each of {@link #KEYS}, from the broker's settings. Immutable. */
    public static Map<String, String> defaults(Map<String, String> brokerProperties) {
        Map<String, String> texts = new HashMap<>();
        for (TopicSetting<?> setting : TopicSettings.ALL) {
            Key<?> broker = setting.brokerKey();
            texts.put(setting.topicKey().name(), brokerProperties.getOrDefault(broker.name(), broker.defaultText()));
        }
        for (Key<?> key : TopicOnlyConfigs.KEYS) {
            texts.put(key.name(), key.defaultText());
        }
        String retention = RETENTION_MS.topicKey().name();
        if (texts.get(retention).trim().startsWith("-")) { // only the broker's setting may be any negative number
            texts.put(retention, Long.toString(Math.max(-1, parse(RETENTION_MS.brokerKey(), texts.get(retention)))));
        }
        return Map.copyOf(texts);
    }

    /**
     * The configs of a topic, completed with the defaults.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_CONFIG}, which names the topic and every wrong setting
     */
    public static TopicConfig of(String topic, Map<String, String> configs, Map<String, String> defaults) {
        try {
            configs.forEach(TopicConfig::requireAllowed);
            Settings settings = parse(configs, defaults);
            requireLagsInOrder(settings);
            requireFewGroups(settings.get(TopicOnlyConfigs.CONSUMED_BY));
            requireValidationFits(settings);
            requireDeadLettersKept(settings);
            return of(settings, queues(settings, configs, defaults), false);
        } catch (ConfigException e) {
            throw e.refusal("topic " + topic);
        }
    }

    /** The same for configs that are in the metadata. They were checked, but the defaults may have changed since. */
    public static TopicConfig ofStored(Map<String, String> configs, Map<String, String> defaults, boolean isInternal) {
        Settings settings = parse(configs, defaults);
        return of(settings, queues(settings, configs, defaults), isInternal);
    }

    static Settings parse(Map<String, String> configs, Map<String, String> defaults) {
        Map<String, String> texts = new HashMap<>(defaults);
        texts.putAll(configs);
        return Settings.parse(KEYS, texts);
    }

    static <T> T parse(Key<T> key, String text) {
        return Settings.parse(List.of(key), Map.of(key.name(), text)).get(key);
    }

    private static void requireAllowed(String name, String value) {
        if (value.length() > MAX_VALUE_CHARS) {
            throw new ConfigException(name + " has " + value.length() + " characters; allowed: " + MAX_VALUE_CHARS);
        }
        KafkaTable.topic()
                .find(name)
                .or(() -> KafkaTable.formerTopic().find(name))
                .filter(setting -> setting.fate() == KafkaSetting.Fate.REFUSED)
                .flatMap(setting -> setting.problem(value))
                .ifPresent(problem -> {
                    throw new ConfigException(problem);
                });
    }

    private static void requireFewGroups(List<String> groups) {
        if (groups.size() > TopicOnlyConfigs.MAX_CONSUMED_BY) {
            throw new ConfigException(TopicOnlyConfigs.CONSUMED_BY.name() + " has " + groups.size()
                    + " groups; allowed: " + TopicOnlyConfigs.MAX_CONSUMED_BY);
        }
    }

    private static void requireValidationFits(Settings settings) {
        if (settings.get(TopicOnlyConfigs.DEAD_LETTERS) && validation(settings).isPresent()) {
            throw new ConfigException(
                    TopicOnlyConfigs.DEAD_LETTERS.name() + " is true, and schemas are validated; allowed: one of them,"
                            + " because a dead letter must be written whatever it contains");
        }
        if (settings.get(TopicOnlyConfigs.VALIDATES_CONTENT)
                && validation(settings).isEmpty()) {
            throw new ConfigException(TopicOnlyConfigs.VALIDATES_CONTENT.name()
                    + " is true, but nothing is validated; allowed: together with "
                    + TopicOnlyConfigs.VALIDATES_VALUES.name() + "=true or " + TopicOnlyConfigs.VALIDATES_KEYS.name()
                    + "=true");
        }
    }

    private static void requireDeadLettersKept(Settings settings) {
        if (settings.get(TopicOnlyConfigs.DEAD_LETTERS)
                && settings.get(CLEANUP_POLICY.topicKey()).contains(COMPACT)) {
            throw new ConfigException(TopicOnlyConfigs.DEAD_LETTERS.name()
                    + " is true, and cleanup.policy has compact; allowed: one of them, because compaction would keep"
                    + " only the last dead letter of each key");
        }
    }

    private static void requireLagsInOrder(Settings settings) {
        long minLagMs = settings.get(MIN_COMPACTION_LAG_MS.topicKey());
        long maxLagMs = settings.get(MAX_COMPACTION_LAG_MS.topicKey());
        if (minLagMs > maxLagMs && settings.get(CLEANUP_POLICY.topicKey()).contains(COMPACT)) {
            throw new ConfigException(MIN_COMPACTION_LAG_MS.topicKey().name() + " is " + minLagMs
                    + "; allowed: at most " + MAX_COMPACTION_LAG_MS.topicKey().name() + ", which is " + maxLagMs);
        }
    }

    /** Whether the {@code cleanup.policy} in {@code configs}, or else the default, has compact without delete. */
    static boolean isOnlyCompacted(Map<String, String> configs, Map<String, String> defaults) {
        Key<List<String>> key = CLEANUP_POLICY.topicKey();
        List<String> policy = parse(key, configs.getOrDefault(key.name(), defaults.get(key.name())));
        return policy.contains(COMPACT) && !policy.contains(DELETE);
    }

    private static TopicConfig of(Settings settings, QueueRetention queues, boolean isInternal) {
        boolean isTiered = settings.get(TopicOnlyConfigs.REMOTE_STORAGE) && !isInternal;
        LogConfig log = new LogConfig(
                segmentBytes(settings),
                settings.get(SEGMENT_MS.topicKey()),
                settings.get(INDEX_INTERVAL_BYTES.topicKey()),
                Math.max(LogConfig.MIN_INDEX_BYTES, settings.get(SEGMENT_INDEX_BYTES.topicKey())),
                settings.get(TIMESTAMP_TYPE.topicKey()).equals("LogAppendTime")
                        ? TimestampType.LOG_APPEND_TIME
                        : TimestampType.CREATE_TIME,
                retention(settings),
                isTiered ? Optional.empty() : compaction(settings), // the default policy may have changed
                flush(settings),
                isInternal
                        ? DiskUse.STATE
                        : settings.get(TopicOnlyConfigs.DEAD_LETTERS) ? DiskUse.DEAD_LETTERS : DiskUse.RECORDS);
        TimestampBounds timestamps = new TimestampBounds(
                settings.get(TIMESTAMP_BEFORE_MAX_MS.topicKey()), settings.get(TIMESTAMP_AFTER_MAX_MS.topicKey()));
        return new TopicConfig(
                log,
                settings.get(MAX_MESSAGE_BYTES.topicKey()),
                compression(settings),
                timestamps,
                validation(settings),
                isTiered ? Optional.of(TieringConfigs.localRetention(settings, log.retention())) : Optional.empty(),
                queues);
    }

    /** Retention deletes whole segments, so a size limit needs several of them. */
    private static int segmentBytes(Settings settings) {
        long limit = retention(settings).retentionBytes();
        int configured = settings.get(SEGMENT_BYTES.topicKey());
        return limit < 0
                ? configured
                : (int) Math.min(configured, Math.max(LogConfig.MIN_LIMITED_SEGMENT_BYTES, limit / 4));
    }

    private static QueueRetention queues(Settings settings, Map<String, String> configs, Map<String, String> defaults) {
        String ms = RETENTION_MS.topicKey().name();
        String bytes = RETENTION_BYTES.topicKey().name();
        RetentionConfig all = retention(settings);
        RetentionConfig own = new RetentionConfig(
                configs.containsKey(ms) ? all.retentionMs() : RetentionConfig.UNLIMITED,
                configs.containsKey(bytes) ? all.retentionBytes() : RetentionConfig.UNLIMITED);
        List<String> consumedBy = settings.get(TopicOnlyConfigs.CONSUMED_BY);
        if (consumedBy.isEmpty()) {
            return new QueueRetention(consumedBy, own, all);
        }
        Map<String, String> limited = new HashMap<>(configs);
        limited.keySet()
                .removeIf(name ->
                        (name.equals(ms) && all.retentionMs() < 0) || (name.equals(bytes) && all.retentionBytes() < 0));
        return new QueueRetention(consumedBy, own, retention(parse(limited, defaults)));
    }

    private static Optional<Validation> validation(Settings settings) {
        boolean keys = settings.get(TopicOnlyConfigs.VALIDATES_KEYS);
        boolean values = settings.get(TopicOnlyConfigs.VALIDATES_VALUES);
        return keys || values
                ? Optional.of(new Validation(keys, values, settings.get(TopicOnlyConfigs.VALIDATES_CONTENT)))
                : Optional.empty();
    }

    private static TopicCompression compression(Settings settings) {
        return TopicCompression.of(
                settings.get(COMPRESSION_TYPE.topicKey()),
                Map.of(
                        Compression.GZIP, settings.get(GZIP_LEVEL.topicKey()),
                        Compression.LZ4, settings.get(LZ4_LEVEL.topicKey()),
                        Compression.ZSTD, settings.get(ZSTD_LEVEL.topicKey())));
    }

    private static RetentionConfig retention(Settings settings) {
        return settings.get(CLEANUP_POLICY.topicKey()).contains(DELETE)
                ? new RetentionConfig(
                        settings.get(RETENTION_MS.topicKey()),
                        Math.max(RetentionConfig.UNLIMITED, settings.get(RETENTION_BYTES.topicKey())))
                : RetentionConfig.FOREVER;
    }

    /** A dead-letter topic is never compacted. It may have that policy from an older release, or from a default that has changed. */
    private static Optional<CompactionConfig> compaction(Settings settings) {
        if (!settings.get(CLEANUP_POLICY.topicKey()).contains(COMPACT) || settings.get(TopicOnlyConfigs.DEAD_LETTERS)) {
            return Optional.empty();
        }
        long minLagMs = settings.get(MIN_COMPACTION_LAG_MS.topicKey());
        long maxLagMs = Math.max(minLagMs, settings.get(MAX_COMPACTION_LAG_MS.topicKey())); // keeps records if in doubt
        return Optional.of(new CompactionConfig(
                settings.get(DELETE_RETENTION_MS.topicKey()),
                settings.get(MIN_CLEANABLE_RATIO.topicKey()),
                minLagMs,
                maxLagMs));
    }

    private static FlushConfig flush(Settings settings) {
        FlushPolicy policy =
                FlushPolicy.valueOf(settings.get(FLUSH_POLICY.topicKey()).toUpperCase(Locale.ROOT));
        long intervalMs = settings.get(FLUSH_MS.topicKey());
        return new FlushConfig(
                policy,
                policy == FlushPolicy.INTERVAL && intervalMs == FlushConfig.NO_LIMIT ? FLUSH_INTERVAL_MS : intervalMs,
                settings.get(FLUSH_MESSAGES.topicKey()));
    }
}
