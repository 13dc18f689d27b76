package io.minikafka.broker;

import io.minikafka.broker.feature.schema.SchemaFeature;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.topic.ConfigViews;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.TransactionCoordinator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Topics, their partitions, groups, transactions and queues of a running broker.
 *
 * @param schemas its first call loads the classes for schemas
 * @param deleteConsumed deletes at once what share groups have finished, for a test that moves the clock
 */
public record BrokerState(
        Topics topics,
        TopicRegistry registry,
        GroupCoordinator groups,
        TransactionCoordinator transactions,
        QueueStart queues,
        SchemaFeature schemas,
        ConfigViews configs,
        GroupChanges groupChanges,
        Supplier<CompletableFuture<Void>> deleteConsumed) {}
