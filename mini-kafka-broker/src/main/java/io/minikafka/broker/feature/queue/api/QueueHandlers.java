package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.records.JsonRecords;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.api.ApiMethod;

/** The methods of workers: {@code receive} and {@code acknowledge}. */
public record QueueHandlers(TopicRegistry topics, Queues queues, RecordHandlers.RecordLimits limits)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        JsonRecords json = new JsonRecords(limits.maxAnswerBytes(), limits.responseCapacity());
        AcknowledgeHandler acknowledgements = new AcknowledgeHandler(topics, queues);
        dispatcher
                .with(ApiMethod.RECEIVE, new ReceiveHandler(topics, queues, json, dispatcher, acknowledgements))
                .with(ApiMethod.ACKNOWLEDGE, acknowledgements);
    }
}
