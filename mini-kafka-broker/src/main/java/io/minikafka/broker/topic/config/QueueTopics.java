package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.config.Settings;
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
        String name = TopicOnlyConfigs.CONSUMED_BY.name();
        String value = configs.get(name);
        return value == null
                ? List.of()
                : Settings.parse(List.of(TopicOnlyConfigs.CONSUMED_BY), Map.of(name, value))
                        .get(TopicOnlyConfigs.CONSUMED_BY);
    }
}
