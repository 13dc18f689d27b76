package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.records.JsonRecords;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.api.ApiMethod;

/** The methods of workers: {@code receive} and {@code acknowledge}. */
public final class QueueHandlers implements HandlerSet {
    private final TopicRegistry topics;
    private final Queues queues;
    private final RecordHandlers.RecordLimits limits;

    public QueueHandlers(TopicRegistry topics, Queues queues, RecordHandlers.RecordLimits limits) {
        this.topics = topics;
        this.queues = queues;
        this.limits = limits;
    }

    @Override
    public void addTo(Dispatcher dispatcher) {
        JsonRecords json = new JsonRecords(limits.maxAnswerBytes(), limits.responseCapacity());
        dispatcher
                .with(ApiMethod.RECEIVE, new ReceiveHandler(topics, queues, json, dispatcher))
                .with(ApiMethod.ACKNOWLEDGE, new AcknowledgeHandler(topics, queues));
    }
}
