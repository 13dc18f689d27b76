package io.minikafka.broker.topic.config;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The configs of internal topics. Users may alter how the logs are laid out, compacted, flushed and throttled. The broker decides the
 * rest and ignores what was set.
 *
 * @param configs by topic, the configs that differ from the broker's settings
 */
public record InternalConfigs(Map<String, Map<String, String>> configs) {
    private static final Set<String> ALTERABLE = Set.of(
            "segment.bytes",
            "segment.ms",
            "segment.index.bytes",
            "index.interval.bytes",
            "delete.retention.ms",
            "min.cleanable.dirty.ratio",
            "min.compaction.lag.ms",
            "max.compaction.lag.ms",
            "flush.policy",
            "flush.ms",
            "flush.messages",
            ThrottledReplicas.LEADERS.name(),
            ThrottledReplicas.FOLLOWERS.name());

    /**
     * For topics of which only the last record of each key counts.
     *
     * @param segmentBytes by topic
     */
    public static InternalConfigs compacted(Map<String, Integer> segmentBytes) {
        Map<String, Map<String, String>> configs = new HashMap<>();
        for (Map.Entry<String, Integer> topic : segmentBytes.entrySet()) {
            String bytes = topic.getValue().toString();
            configs.put(topic.getKey(), Map.of("cleanup.policy", "compact", "segment.bytes", bytes));
        }
        configs.put(
                TopicNames.SCHEMAS,
                Map.of("cleanup.policy", "compact", "segment.bytes", "67108864", "flush.policy", "commit"));
        return new InternalConfigs(configs);
    }

    /** The configs that apply to a topic: its own, and for an internal topic those of the broker. */
    public Map<String, String> of(TopicImage topic) {
        if (!topic.isInternal()) {
            return topic.configs();
        }
        Map<String, String> merged = new HashMap<>(base(topic));
        for (Map.Entry<String, String> config : topic.configs().entrySet()) {
            if (isAlterable(topic, config.getKey())) {
                merged.put(config.getKey(), config.getValue());
            }
        }
        return merged;
    }

    /** The settings of the logs of a topic that is in the metadata. */
    public LogConfig logConfig(TopicImage topic, Map<String, String> defaults) {
        return TopicConfig.ofStored(of(topic), defaults, topic.isInternal()).log();
    }

    /** The configs that the broker gives an internal topic. Empty for other topics. */
    public Map<String, String> base(TopicImage topic) {
        return topic.isInternal() ? configs.getOrDefault(topic.name(), Map.of()) : Map.of();
    }

    boolean isAlterable(TopicImage topic, String setting) {
        return !topic.isInternal() || alterable(topic).contains(setting);
    }

    /** Schemas must never be lost, so their topic only takes the throttles that Kafka's tool sets for a reassignment. */
    private static Set<String> alterable(TopicImage topic) {
        return topic.keepsSchemas()
                ? Set.of(ThrottledReplicas.LEADERS.name(), ThrottledReplicas.FOLLOWERS.name())
                : ALTERABLE;
    }

    /** Throws a {@link BrokerException} with INVALID_CONFIG if one of the settings may not be altered. */
    public void check(TopicImage topic, Set<String> settings) {
        for (String setting : settings) {
            if (!isAlterable(topic, setting)) {
                throw new BrokerException(
                        ErrorCode.INVALID_CONFIG,
                        "topic " + topic.name() + ": " + setting + " is set by the broker; allowed: "
                                + String.join(", ", new TreeSet<>(alterable(topic))));
            }
        }
    }
}
