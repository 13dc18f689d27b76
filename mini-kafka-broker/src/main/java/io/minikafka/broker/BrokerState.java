package io.minikafka.broker;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.topic.ConfigViews;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.TransactionCoordinator;

/** Topics, their partitions, groups, transactions and queues of a running broker. */
public record BrokerState(
        Topics topics,
        TopicRegistry registry,
        GroupCoordinator groups,
        TransactionCoordinator transactions,
        QueueStart queues,
        ConfigViews configs) {}
