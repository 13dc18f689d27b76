package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.TopicImage;
import java.util.List;
import java.util.Map;

/** What the configs of a topic say about queues. */
public final class QueueTopics {
    private QueueTopics() {}

    /** The share groups in {@code retention.consumed.by}. Each of them begins at the first record. */
    public static List<String> consumedBy(TopicImage topic) {
        return consumedBy(topic.configs());
    }

    public static List<String> consumedBy(Map<String, String> configs) {
        String value = configs.get(TopicOnlyConfigs.CONSUMED_BY.name());
        return value == null ? List.of() : TopicConfig.parse(TopicOnlyConfigs.CONSUMED_BY, value);
    }
}
