package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.List;
import java.util.Map;

/** Whether a broker allows tiered topics, and the checks of configs that depend on it. */
public enum TieringSupport {
    AVAILABLE,
    NO_BUCKET,
    TURNED_OFF;

    public static final Key<Boolean> KEY = new Key<>(
            "remote.log.storage.system.enable",
            "false",
            Parser.bool(),
            "Whether topics may be tiered. It requires bucket.url, and defaults to true if that is set");

    /**
     * Checks the broker's defaults, which are given by the names of topic configs.
     *
     * @throws ConfigException if topics may be tiered, and the local retention exceeds the total one
     */
    public void checkDefaults(Map<String, String> defaults) {
        if (this == AVAILABLE) {
            List<String> problems = TieringConfigs.problemsOfDefaults(TopicConfig.parse(Map.of(), defaults));
            if (!problems.isEmpty()) {
                throw new ConfigException(String.join("; ", problems));
            }
        }
    }

    /** Throws a {@link ConfigException} if the broker is started without tiering, but a topic is tiered. */
    public void checkStored(MetadataImage image) {
        for (TopicImage topic : image.topics().values()) {
            if (this == NO_BUCKET && topic.isTiered()) {
                throw new ConfigException("topic " + topic.name() + " has " + TopicImage.REMOTE_STORAGE
                        + "=true, so its old records are in a bucket; start the broker with its bucket.url");
            }
            if (this == TURNED_OFF && topic.isTiered()) {
                throw new ConfigException(KEY.name() + " is false, but topic " + topic.name()
                        + " is tiered; allowed: true, until no topic is tiered");
            }
        }
    }

    /** Returns why a topic cannot be tiered with these configs; empty if it can, or if it is not tiered. */
    public List<String> problems(Map<String, String> configs, Map<String, String> defaults) {
        if (!TopicImage.isTrue(configs, TopicImage.REMOTE_STORAGE)) {
            return List.of();
        }
        String refused = TopicImage.REMOTE_STORAGE + " is true; allowed: false, because the broker has ";
        return switch (this) {
            case AVAILABLE -> TieringConfigs.problems(TopicConfig.parse(configs, defaults));
            case NO_BUCKET -> List.of(refused + "no bucket.url");
            case TURNED_OFF -> List.of(refused + KEY.name() + "=false");
        };
    }
}
