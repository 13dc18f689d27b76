package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.BrokerConfigs;
import java.util.HashMap;
import java.util.Map;

/**
 * The defaults of topic configs on one broker.
 *
 * @param atStart by the names of topic configs, from the settings with which the broker was started
 */
public record TopicDefaults(int brokerId, Map<String, String> atStart, TieringSupport tiering) {
    /** Defaults that allow no new tiered topics. */
    public TopicDefaults(int brokerId, Map<String, String> atStart) {
        this(brokerId, atStart, TieringSupport.NO_BUCKET);
    }

    /** The defaults that apply with these dynamic configs, by the names of topic configs. */
    public Map<String, String> with(BrokerConfigs dynamic) {
        if (dynamic.isEmpty()) {
            return atStart;
        }
        Map<String, String> settings = new HashMap<>();
        for (TopicSetting<?> setting : TopicSettings.ALL) {
            String name = setting.brokerKey().name();
            settings.put(
                    name,
                    dynamic.value(brokerId, name)
                            .orElse(atStart.get(setting.topicKey().name())));
        }
        return TopicConfig.defaults(settings);
    }
}
