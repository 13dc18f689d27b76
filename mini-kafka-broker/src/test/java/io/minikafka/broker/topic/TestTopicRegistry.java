package io.minikafka.broker.topic;

import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.netty.util.concurrent.EventExecutor;
import java.util.Map;

/** Makes a {@link TopicRegistry} for a test. */
public final class TestTopicRegistry {
    private TestTopicRegistry() {}

    public static TopicRegistry ofSingleBroker(
            LogManager logs, Map<String, String> defaults, InternalConfigs internal, EventExecutor owner) {
        return new TopicRegistry(
                logs,
                new TopicDefaults(BrokerConfigs.ALL, defaults),
                internal,
                owner,
                ReplicaRoles.ALONE,
                new BucketFeature());
    }
}
