package io.minikafka.broker.start;

import io.minikafka.broker.config.TransactionSettings;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.coordinator.InternalTopicLogs;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.handler.ProducerHandlers;
import io.minikafka.broker.handler.TransactionHandlers;
import io.minikafka.broker.handler.TransactionPeerHandlers;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.ProducerIds;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.metrics.TransactionMetrics;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.overload.BudgetWatch.Size;
import io.minikafka.broker.overload.BudgetWatch.Watched;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.LocalPartitions;
import io.minikafka.broker.transaction.OpenTransactionCheck;
import io.minikafka.broker.transaction.TransactionConfig;
import io.minikafka.broker.transaction.TransactionContext;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.broker.transaction.TransactionRouting;
import io.minikafka.broker.transaction.TransactionalOffsets;
import io.minikafka.common.acl.AclOperation;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the transaction coordinator. Its topic and its thread come with the first producer that has a transactional id.
 * Later starts of the broker find the topic, and start the thread.
 *
 * <p>Threads: the one that starts the broker, and the coordinator's owner for the first producer.
 */
final class TransactionStart {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionStart.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final boolean isCluster;
    private final StartContext context;
    private final DataFolder folder;
    private final TopicRegistry registry;
    private final EventExecutor owner;
    private final InternalTopicLogs state;
    private final LocalPartitions partitions;
    private final OpenTransactionCheck check;
    private final TransactionCoordinator coordinator;
    private boolean isWatched; // written by the start, or else when the first producer needs the topic

    TransactionStart(StartContext context, Topics topics, Leaders leaders) {
        TransactionSettings settings = context.config.transactions();
        this.registry = leaders.registry();
        this.isCluster = leaders.leaders().isCluster();
        this.context = context;
        this.folder = leaders.folder();
        ProducerIds producerIds = new ProducerIds(leaders.metadata());
        this.owner = context.threads.start("mini-kafka-transactions");
        this.state = new InternalTopicLogs(
                registry,
                leaders.leaders(),
                TopicNames.TRANSACTION_STATE,
                context.clock,
                "Transactions cannot be written. Those that are open stay open, and no new ones begin");
        this.partitions = new LocalPartitions(registry, leaders.groups(), context.ageClock);
        this.coordinator = new TransactionCoordinator(
                new TransactionContext(
                        settings.coordinator(),
                        new CoordinatorClock(context.clock, context.ageClock, owner),
                        owner,
                        leaders.routing().markers(partitions),
                        producerIds::next,
                        leaders.folder().lostLastWrites() && !isCluster),
                state,
                () -> topics.createInternal(settings.stateTopic()).thenRun(this::watch),
                groupId -> offsetsOf(groupId, registry));
        TransactionEntry entry = leaders.routing().entry(coordinator);
        this.check = new OpenTransactionCheck(entry, coordinator.stats(), partitions);
        HandlerSet ofPeers = new TransactionPeerHandlers(coordinator, partitions);
        HandlerSet ofClients = new TransactionHandlers(
                coordinator, new TransactionalOffsets(entry, leaders.groups()), check, producerIds, partitions);
        context.dispatcher.with(ofClients).with(ofPeers).with(new ProducerHandlers(registry, leaders.groups()));
        context.teardown.onClose("transactions", () -> coordinator.close().join());
        context.metrics.with(new TransactionMetrics(coordinator, partitions, context.clock));
    }

    /** What this broker has before transactions. */
    record Leaders(
            TopicRegistry registry,
            PartitionLeaders leaders,
            GroupCoordinator groups,
            MetadataStore metadata,
            TransactionRouting routing,
            DataFolder folder) {}

    private static TransactionPartition offsetsOf(String groupId, TopicRegistry registry) {
        String topic = TopicNames.CONSUMER_OFFSETS;
        return new TransactionPartition(
                topic,
                registry.topicId(topic).orElseThrow(),
                CoordinatorRuntime.partitionOf(groupId, registry.partitionCount(topic)));
    }

    /** Loads what transactional producers have left, if there were any. In a cluster, others may make the first one begin. */
    TransactionCoordinator run() {
        boolean isUsed = isCluster || state.partitionCount() > 0;
        CompletableFuture<Void> loaded = isUsed ? coordinator.load() : CompletableFuture.completedFuture(null);
        if (isUsed || partitions.mayHaveOpenTransactions()) { // for example in a log of Apache Kafka
            watch();
        }
        if (!isCluster) { // otherwise the controller knows it
            loaded.thenRun(folder::lostWritesAreKnown).thenRun(this::forgetLostRecords);
        }
        return coordinator;
    }

    /** The coordinator has stored what follows from a loss that an operator has accepted. */
    private void forgetLostRecords() {
        for (int number = 0; number < state.partitionCount(); number++) {
            registry.find(Access.BROKER, AclOperation.READ, TopicNames.TRANSACTION_STATE, number)
                    .map(Partition::log)
                    .filter(PartitionLog::hasLostRecords)
                    .ifPresent(log -> {
                        try {
                            log.forgetLostRecords();
                        } catch (IOException e) {
                            LOG.warn(
                                    "The file lost-records of {} cannot be deleted: {}",
                                    log.partition(),
                                    e.getMessage());
                        }
                    });
        }
    }

    private void watch() {
        if (isWatched) {
            return;
        }
        isWatched = true;
        context.threads.watch("transaction coordinator thread", owner);
        watchBudgets(context.features.budgets, coordinator.stats());
        context.threads
                .periodic()
                .schedule("check of open transactions", this::check, owner, CHECK_INTERVAL, CHECK_INTERVAL);
    }

    private void watchBudgets(BudgetWatch budgets, TransactionStats stats) {
        TransactionConfig limits = context.config.transactions().coordinator();
        String fewerIds = "reuse transactional ids, lower transactional.id.expiration.ms";
        budgets.add(new Watched(
                "transactional_ids",
                "ids in one partition of " + TopicNames.TRANSACTION_STATE,
                stats.ids()::mostUsed,
                limits.maxIds(),
                Size.FIXED,
                fewerIds));
        budgets.add(new Watched(
                "transaction_partitions",
                "partitions of open transactions in one partition of " + TopicNames.TRANSACTION_STATE,
                stats.openPartitions()::mostUsed,
                limits.maxOpenPartitions(),
                Size.FIXED,
                "end abandoned transactions with mini-kafka transactions abort"));
        budgets.add("transaction_memory", stats::heapBytes, HeapBudgets.TRANSACTIONS, fewerIds);
    }

    private void check() {
        check.run().whenComplete((ended, failure) -> {
            if (failure != null) {
                LOG.warn("Not all old transactions could be checked; the next check will: {}", failure.toString());
            }
        });
    }
}
