package io.minikafka.broker.metadata;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Map;
import java.util.TreeMap;

/**
 * Opens a restored topic to clients. It changes nothing when it is repeated.
 *
 * @param set configs that change in the same step, so that retention cannot come between
 */
public record FinishRestore(String name, String topicId, Map<String, String> set) implements MetadataCommand {

    @Override
    public MetadataImage applyTo(MetadataImage image) {
        TopicImage topic = image.existing(name);
        if (!topic.topicId().equals(topicId)) {
            throw BrokerException.ofElement(
                    ErrorCode.POLICY_VIOLATION, "topic " + name + " was deleted and created again");
        }
        if (!topic.isBeingRestored()) {
            return image;
        }
        TopicRestore from = topic.restore().orElseThrow();
        Map<String, String> configs = new TreeMap<>(topic.configs());
        configs.putAll(set);
        return image.with(topic.withConfigs(configs)
                .withRestore(new TopicRestore(from.savedName(), from.point(), from.timeMs(), true)));
    }
}
