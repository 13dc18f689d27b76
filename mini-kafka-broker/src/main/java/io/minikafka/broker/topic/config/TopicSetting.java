package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;

/**
 * A topic config and the broker setting that is its default.
 *
 * @param topicKey has no default of its own
 */
public record TopicSetting<T>(Key<T> topicKey, Key<T> brokerKey) {

    /** Returns this setting with another range for the topic. */
    TopicSetting<T> withTopicRange(Parser<T> parser) {
        return new TopicSetting<>(new Key<>(topicKey.name(), "", parser, topicKey.meaning()), brokerKey);
    }

    static <T> TopicSetting<T> of(
            String topicName, String brokerName, String defaultText, Parser<T> parser, String meaning) {
        return new TopicSetting<>(
                new Key<>(topicName, "", parser, "Overrides the broker setting " + brokerName + " for this topic"),
                new Key<>(brokerName, defaultText, parser, meaning));
    }
}
