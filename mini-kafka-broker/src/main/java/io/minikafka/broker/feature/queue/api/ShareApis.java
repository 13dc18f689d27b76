package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.topic.TopicRegistry;
import java.util.function.Supplier;

/** Kafka's APIs for share groups. */
public final class ShareApis {

    private ShareApis() {}

    /** Adds their handlers. {@code queues} is first called when a worker fetches. */
    public static void addTo(KafkaHandlers handlers, FeatureContext broker, Supplier<Queues> queues) {
        TopicRegistry topics = broker.registry();
        new ShareGroupApi(broker.groups(), topics).addTo(handlers);
        new ShareOffsetsApi(topics).addTo(handlers);
        ShareSessions sessions = new ShareSessions(
                queues, handlers.sessionBudget(), broker.config().queues().maxShareSessions());
        sessions.watch(broker.budgets());
        new ShareFetchApi(topics, queues, sessions, broker.dispatcher().requests()::nanos).addTo(handlers);
        new ShareAcknowledgeApi(topics, queues, sessions).addTo(handlers);
    }
}
