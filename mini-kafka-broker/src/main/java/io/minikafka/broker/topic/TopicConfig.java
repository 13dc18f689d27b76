package io.minikafka.broker.topic;

import io.minikafka.broker.log.CompactionConfig;
import io.minikafka.broker.log.FlushConfig;
import io.minikafka.broker.log.FlushPolicy;
import io.minikafka.broker.log.LogConfig;
import io.minikafka.broker.log.RetentionConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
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

/** The configs of one topic: its own, and the broker's defaults for the rest. */
public record TopicConfig(
        LogConfig log, int maxMessageBytes, TopicCompression compression, TimestampBounds timestamps) {
    private static final String DELETE = "delete";
    private static final String COMPACT = "compact";

    /** The interval of flush policy {@code interval} if {@code flush.ms} has no limit. */
    private static final long FLUSH_INTERVAL_MS = 1000;

    private static final TopicSetting<Integer> MAX_MESSAGE_BYTES = TopicSetting.of(
            "max.message.bytes",
            "message.max.bytes",
            "1048588",
            Parser.int32(128, Integer.MAX_VALUE),
            "Largest batch as it is stored, in bytes");
    private static final TopicSetting<String> COMPRESSION_TYPE = TopicSetting.of(
            "compression.type",
            "compression.type",
            TopicCompression.PRODUCER,
            Parser.oneOf(TopicCompression.NAMES),
            "How batches are stored: as the producer compressed them, uncompressed, or in one codec. Compressing again costs"
                    + " processor time, and large batches wait for it");
    private static final TopicSetting<Integer> GZIP_LEVEL =
            levelOf(Compression.GZIP, "-1 takes about 20 ms for 1 MB, 9 twice that");
    private static final TopicSetting<Integer> LZ4_LEVEL =
            levelOf(Compression.LZ4, "9 takes about 2 ms for 1 MB, 17 some 70");
    private static final TopicSetting<Integer> ZSTD_LEVEL =
            levelOf(Compression.ZSTD, "3 takes about 5 ms for 1 MB, 19 half a second");
    private static final TopicSetting<String> TIMESTAMP_TYPE = TopicSetting.of(
            "message.timestamp.type",
            "log.message.timestamp.type",
            "CreateTime",
            Parser.oneOf("CreateTime", "LogAppendTime"),
            "Whether records keep the timestamp of the producer or get the time of the append");
    private static final TopicSetting<Long> TIMESTAMP_BEFORE_MAX_MS = TopicSetting.of(
            "message.timestamp.before.max.ms",
            "log.message.timestamp.before.max.ms",
            "9223372036854775807",
            Parser.int64(0, Long.MAX_VALUE),
            "With CreateTime: how far the timestamp of a new record may be in the past, in ms");
    private static final TopicSetting<Long> TIMESTAMP_AFTER_MAX_MS = TopicSetting.of(
            "message.timestamp.after.max.ms",
            "log.message.timestamp.after.max.ms",
            "3600000",
            Parser.int64(0, Long.MAX_VALUE),
            "With CreateTime: how far the timestamp of a new record may be in the future, in ms");
    private static final TopicSetting<Integer> SEGMENT_BYTES = TopicSetting.of(
            "segment.bytes",
            "log.segment.bytes",
            "1073741824",
            Parser.int32(1024, Integer.MAX_VALUE),
            "Largest size of a segment, in bytes; then the log rolls");
    private static final TopicSetting<Long> SEGMENT_MS = TopicSetting.of(
            "segment.ms",
            "log.roll.ms",
            "604800000",
            Parser.int64(1, Long.MAX_VALUE),
            "Largest age of a segment, in ms; then the log rolls, even if nothing is appended");
    private static final TopicSetting<Integer> INDEX_INTERVAL_BYTES = TopicSetting.of(
            "index.interval.bytes",
            "log.index.interval.bytes",
            "4096",
            Parser.int32(0, Integer.MAX_VALUE),
            "How many bytes of the log lie between two index entries");
    private static final TopicSetting<Integer> SEGMENT_INDEX_BYTES = TopicSetting.of(
            "segment.index.bytes",
            "log.index.size.max.bytes",
            "10485760",
            Parser.int32(1024, Integer.MAX_VALUE),
            "Largest size of an index, in bytes; then the log rolls");
    private static final TopicSetting<List<String>> CLEANUP_POLICY = TopicSetting.of(
            "cleanup.policy",
            "log.cleanup.policy",
            DELETE,
            Parser.anyNumberOf(Parser.oneOf(DELETE, COMPACT)),
            "delete removes old segments, compact keeps the last record of each key; both are possible, and nothing keeps all records");
    private static final TopicSetting<Long> RETENTION_MS = TopicSetting.of(
            "retention.ms",
            "log.retention.ms",
            "604800000",
            Parser.int64(-1, Long.MAX_VALUE),
            "With delete: how long records are kept, in ms, counted from the newest one of a segment; -1 for ever");
    private static final TopicSetting<Long> RETENTION_BYTES = TopicSetting.of(
            "retention.bytes",
            "log.retention.bytes",
            "-1",
            Parser.int64(-1, Long.MAX_VALUE),
            "With delete: how many bytes a partition keeps; its oldest segments are deleted while the rest has as many. -1 for"
                    + " no limit");
    private static final TopicSetting<Long> DELETE_RETENTION_MS = TopicSetting.of(
            "delete.retention.ms",
            "log.cleaner.delete.retention.ms",
            "86400000",
            Parser.int64(0, Long.MAX_VALUE),
            "With compact: how long a tombstone (a record without value) stays after its first compaction, in ms");
    private static final TopicSetting<Double> MIN_CLEANABLE_RATIO = TopicSetting.of(
            "min.cleanable.dirty.ratio",
            "log.cleaner.min.cleanable.ratio",
            "0.5",
            Parser.float64(0, 1),
            "With compact: a log is compacted again when this part of it is dirty, which means not compacted yet");
    private static final TopicSetting<Long> MIN_COMPACTION_LAG_MS = TopicSetting.of(
            "min.compaction.lag.ms",
            "log.cleaner.min.compaction.lag.ms",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "With compact: how long a record stays uncompacted at least, in ms");
    private static final TopicSetting<Long> MAX_COMPACTION_LAG_MS = TopicSetting.of(
            "max.compaction.lag.ms",
            "log.cleaner.max.compaction.lag.ms",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "With compact: how long a record stays uncompacted at most, even if the log is hardly dirty, in ms");
    private static final TopicSetting<String> FLUSH_POLICY = TopicSetting.of(
            "flush.policy",
            "log.flush.policy",
            "os",
            Parser.oneOf("os", "interval", "commit"),
            "When records are synced to disk at the latest: os with the next checkpoint, interval within flush.ms (a second"
                    + " if that has no limit), commit before they are acknowledged");
    private static final TopicSetting<Long> FLUSH_MS = TopicSetting.of(
            "flush.ms",
            "log.flush.interval.ms",
            "9223372036854775807",
            Parser.int64(0, Long.MAX_VALUE),
            "How long a record waits at most until its sync to disk begins, in ms; the response does not wait for it");
    private static final TopicSetting<Long> FLUSH_MESSAGES = TopicSetting.of(
            "flush.messages",
            "log.flush.interval.messages",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "A write that brings the unsynced records of a partition to this number is synced to disk before it is"
                    + " acknowledged; 1 syncs each write");

    private static final List<TopicSetting<?>> SETTINGS = withClusterSettings(
            MAX_MESSAGE_BYTES,
            COMPRESSION_TYPE,
            GZIP_LEVEL,
            LZ4_LEVEL,
            ZSTD_LEVEL,
            TIMESTAMP_TYPE,
            TIMESTAMP_BEFORE_MAX_MS,
            TIMESTAMP_AFTER_MAX_MS,
            SEGMENT_BYTES,
            SEGMENT_MS,
            INDEX_INTERVAL_BYTES,
            SEGMENT_INDEX_BYTES,
            CLEANUP_POLICY,
            RETENTION_MS,
            RETENTION_BYTES,
            DELETE_RETENTION_MS,
            MIN_CLEANABLE_RATIO,
            MIN_COMPACTION_LAG_MS,
            MAX_COMPACTION_LAG_MS,
            FLUSH_POLICY,
            FLUSH_MS,
            FLUSH_MESSAGES);

    /** The configs of a topic. The broker's setting is the default of each. */
    public static final List<Key<?>> KEYS = keys(TopicSetting::topicKey);

    /** The broker settings that are the defaults of {@link #KEYS}, in the same order. */
    public static final List<Key<?>> BROKER_KEYS = keys(TopicSetting::brokerKey);

    private static TopicSetting<Integer> levelOf(Compression codec, String figures) {
        String name = "compression." + codec.configName() + ".level";
        return TopicSetting.of(
                name,
                name,
                Integer.toString(codec.defaultLevel()),
                codec.levels(),
                "With compression.type " + codec.configName()
                        + ": the compression level. Higher levels make smaller batches and take longer: " + figures);
    }

    private static List<TopicSetting<?>> withClusterSettings(TopicSetting<?>... own) {
        List<TopicSetting<?>> all = new ArrayList<>(List.of(own));
        all.addAll(ClusterSettings.ALL);
        return List.copyOf(all);
    }

    static List<TopicSetting<?>> settings() {
        return SETTINGS;
    }

    private static List<Key<?>> keys(Function<TopicSetting<?>, Key<?>> side) {
        List<Key<?>> keys = new ArrayList<>();
        for (TopicSetting<?> setting : SETTINGS) {
            keys.add(side.apply(setting));
        }
        return List.copyOf(keys);
    }

    /** The default value of each of {@link #KEYS}, from the broker's settings. Immutable. */
    public static Map<String, String> defaults(Map<String, String> brokerProperties) {
        Map<String, String> texts = new HashMap<>();
        for (TopicSetting<?> setting : SETTINGS) {
            Key<?> broker = setting.brokerKey();
            texts.put(setting.topicKey().name(), brokerProperties.getOrDefault(broker.name(), broker.defaultText()));
        }
        return Map.copyOf(texts);
    }

    /**
     * The configs of a topic, completed with the defaults.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_CONFIG}, which names the topic and every wrong setting
     */
    public static TopicConfig of(String topic, Map<String, String> configs, Map<String, String> defaults) {
        Map<String, String> texts = new HashMap<>(defaults);
        texts.putAll(configs);
        try {
            return of(Settings.parse(KEYS, texts));
        } catch (ConfigException e) {
            String problems = e.getMessage().replace(System.lineSeparator(), "; ");
            throw new BrokerException(ErrorCode.INVALID_CONFIG, "topic " + topic + ": " + problems, e);
        }
    }

    /** Whether the {@code cleanup.policy} in {@code configs}, or else the broker's, has compact without delete. */
    static boolean isOnlyCompacted(Map<String, String> configs, BrokerSettings broker) {
        Key<List<String>> key = CLEANUP_POLICY.topicKey();
        String text = configs.getOrDefault(key.name(), broker.valueOf(CLEANUP_POLICY.brokerKey()));
        List<String> policy =
                Settings.parse(List.of(key), Map.of(key.name(), text)).get(key);
        return policy.contains(COMPACT) && !policy.contains(DELETE);
    }

    private static TopicConfig of(Settings settings) {
        LogConfig log = new LogConfig(
                settings.get(SEGMENT_BYTES.topicKey()),
                settings.get(SEGMENT_MS.topicKey()),
                settings.get(INDEX_INTERVAL_BYTES.topicKey()),
                settings.get(SEGMENT_INDEX_BYTES.topicKey()),
                settings.get(TIMESTAMP_TYPE.topicKey()).equals("LogAppendTime")
                        ? TimestampType.LOG_APPEND_TIME
                        : TimestampType.CREATE_TIME,
                retention(settings),
                compaction(settings),
                flush(settings));
        TimestampBounds timestamps = new TimestampBounds(
                settings.get(TIMESTAMP_BEFORE_MAX_MS.topicKey()), settings.get(TIMESTAMP_AFTER_MAX_MS.topicKey()));
        return new TopicConfig(log, settings.get(MAX_MESSAGE_BYTES.topicKey()), compression(settings), timestamps);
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
                ? new RetentionConfig(settings.get(RETENTION_MS.topicKey()), settings.get(RETENTION_BYTES.topicKey()))
                : RetentionConfig.FOREVER;
    }

    private static Optional<CompactionConfig> compaction(Settings settings) {
        if (!settings.get(CLEANUP_POLICY.topicKey()).contains(COMPACT)) {
            return Optional.empty();
        }
        long minLagMs = settings.get(MIN_COMPACTION_LAG_MS.topicKey());
        long maxLagMs = settings.get(MAX_COMPACTION_LAG_MS.topicKey());
        if (minLagMs > maxLagMs) {
            throw new ConfigException(MIN_COMPACTION_LAG_MS.topicKey().name() + " is " + minLagMs
                    + "; allowed: at most " + MAX_COMPACTION_LAG_MS.topicKey().name() + ", which is " + maxLagMs);
        }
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
