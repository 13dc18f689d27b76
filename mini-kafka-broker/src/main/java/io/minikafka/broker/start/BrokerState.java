package io.minikafka.broker.start;

import io.minikafka.broker.feature.queue.QueueFeature;
import io.minikafka.broker.feature.schema.SchemaFeature;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.broker.transaction.TransactionCoordinator;

/** The topics, partitions, groups, transactions, queues and schemas of a running broker. */
public record BrokerState(
        Topics topics,
        TopicRegistry registry,
        GroupCoordinator groups,
        TransactionCoordinator transactions,
        QueueFeature queues,
        SchemaFeature schemas,
        ConfigViews configs,
        GroupChanges groupChanges,
        RetentionManager retention) {}
