package io.minikafka.broker.topic.config;

import static io.minikafka.broker.log.segment.RetentionConfig.UNLIMITED;

import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.common.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Extends the retention and compaction of topics, so that this broker keeps whatever another broker of its cluster would keep.
 *
 * @param others by broker id, the settings with which the other brokers were started
 * @param marginMs how far this broker's time may be ahead; it is added to each age limit
 * @param keepsAll whether nothing may be deleted or compacted
 */
public record SharedRetention(Map<Integer, Map<String, String>> others, long marginMs, boolean keepsAll) {
    /** The defaults that decide what is deleted. Other settings only decide how soon that happens. */
    private static final List<TopicSetting<?>> DELETING = List.of(
            TopicSettings.CLEANUP_POLICY,
            TopicSettings.RETENTION_MS,
            TopicSettings.RETENTION_BYTES,
            TopicSettings.LOCAL_RETENTION_MS,
            TopicSettings.LOCAL_RETENTION_BYTES,
            TopicSettings.DELETE_RETENTION_MS,
            TopicSettings.MIN_COMPACTION_LAG_MS);

    /** Returns the topic defaults that delete data, under the names of the broker's settings. Equal values get equal texts. */
    public static SortedMap<String, String> settingsOf(Map<String, String> topicDefaults) {
        Settings parsed = TopicConfig.parse(Map.of(), topicDefaults);
        SortedMap<String, String> texts = new TreeMap<>();
        for (TopicSetting<?> setting : DELETING) {
            texts.put(setting.brokerKey().name(), text(setting, parsed));
        }
        return texts;
    }

    private static String text(TopicSetting<?> setting, Settings parsed) {
        if (setting.equals(TopicSettings.CLEANUP_POLICY)) {
            return String.join(",", new TreeSet<>(parsed.get(TopicSettings.CLEANUP_POLICY.topicKey())));
        }
        long value = (Long) parsed.get(setting.topicKey());
        return Long.toString(setting.equals(TopicSettings.RETENTION_BYTES) ? Math.max(UNLIMITED, value) : value);
    }

    /** The topic defaults of the other brokers, or none if they all delete the same as {@code own}. */
    public List<Map<String, String>> otherDefaults(Map<String, String> own, BrokerConfigs dynamic) {
        Map<String, String> ownSettings = settingsOf(own);
        List<Map<String, String>> all = others.entrySet().stream()
                .map(other -> new TopicDefaults(other.getKey(), TopicConfig.defaults(other.getValue())).with(dynamic))
                .distinct()
                .toList();
        return all.stream().allMatch(defaults -> settingsOf(defaults).equals(ownSettings)) ? List.of() : all;
    }

    /** Combines the configs of a topic on this broker with those that it has with each of the {@link #otherDefaults}. */
    public TopicConfig extend(TopicConfig own, List<TopicConfig> elsewhere) {
        RetentionConfig total = own.log().retention();
        Optional<RetentionConfig> local = own.localRetention();
        Optional<CompactionConfig> compaction = own.log().compaction().or(() -> compactionOfAll(elsewhere));
        RetentionConfig set = own.queues().own();
        RetentionConfig unread = own.queues().unread();
        for (TopicConfig other : elsewhere) {
            set = longer(set, other.queues().own());
            unread = longer(unread, other.queues().unread());
            total = longer(total, other.log().retention());
            local = local.map(config -> longer(config, other.localRetention().orElseThrow()));
            compaction = compaction.map(config -> later(config, other.log().compaction()));
        }
        LogConfig log = own.log().with(withMargin(total));
        return new TopicConfig(
                compaction.map(config -> log.with(withMargin(config))).orElse(log),
                own.maxMessageBytes(),
                own.compression(),
                own.timestamps(),
                own.validation(),
                local.map(this::withMargin),
                new QueueRetention(own.queues().consumedBy(), withMargin(set), withMargin(unread)));
    }

    /** If only this broker does not compact, it must still refuse records without a key, which compaction would later remove. */
    private static Optional<CompactionConfig> compactionOfAll(List<TopicConfig> elsewhere) {
        if (elsewhere.isEmpty()
                || elsewhere.stream().anyMatch(other -> other.log().compaction().isEmpty())) {
            return Optional.empty();
        }
        return elsewhere.get(0).log().compaction().map(config -> later(config, Optional.empty()));
    }

    /** The age limit that applies instead of {@code limitMs}. */
    public long withMargin(long limitMs) {
        return keepsAll ? Long.MAX_VALUE : limitMs + Math.min(marginMs, Long.MAX_VALUE - limitMs);
    }

    private RetentionConfig withMargin(RetentionConfig config) {
        if (keepsAll) {
            return RetentionConfig.FOREVER;
        }
        long ms = config.retentionMs();
        return new RetentionConfig(ms == UNLIMITED ? ms : withMargin(ms), config.retentionBytes());
    }

    /** Compaction without a lag does not depend on the time. */
    private CompactionConfig withMargin(CompactionConfig config) {
        return config.minLagMs() == 0 && !keepsAll
                ? config
                : new CompactionConfig(
                        config.deleteRetentionMs(),
                        config.minDirtyRatio(),
                        withMargin(config.minLagMs()),
                        config.maxLagMs());
    }

    private static RetentionConfig longer(RetentionConfig one, RetentionConfig other) {
        return new RetentionConfig(
                higher(one.retentionMs(), other.retentionMs()), higher(one.retentionBytes(), other.retentionBytes()));
    }

    private static long higher(long limit, long otherLimit) {
        return limit == UNLIMITED || otherLimit == UNLIMITED ? UNLIMITED : Math.max(limit, otherLimit);
    }

    /** If the other broker does not compact, the lag has no end. The log stays a compacted one, which needs keys and may have gaps. */
    private static CompactionConfig later(CompactionConfig own, Optional<CompactionConfig> other) {
        return new CompactionConfig(
                Math.max(own.deleteRetentionMs(), other.orElse(own).deleteRetentionMs()),
                own.minDirtyRatio(),
                Math.max(own.minLagMs(), other.map(CompactionConfig::minLagMs).orElse(Long.MAX_VALUE)),
                own.maxLagMs());
    }
}
