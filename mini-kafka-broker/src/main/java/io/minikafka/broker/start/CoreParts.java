package io.minikafka.broker.start;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metrics.BrokerMetrics;
import io.minikafka.broker.metrics.Sampler;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;

/** Gives features the components that {@link BrokerStart} has built. Threads: see {@link FeatureContext}. */
final class CoreParts implements FeatureContext {

    private final StartContext context;
    private final BrokerState state;
    private final MetadataParts metadata;
    private final RecordParts records;
    private final GroupStart groups;
    private final ClusterStart cluster; // null for a single broker

    record MetadataParts(
            MetadataStore store,
            EventExecutor thread,
            Authorizer authorizer,
            TopicDefaults defaults,
            TopicChanges changes) {}

    record RecordParts(
            DataFolder folder, EventExecutor cleanerThread, BatchWriter writer, RecordHandlers.RecordLimits limits) {}

    CoreParts(
            StartContext context,
            BrokerState state,
            MetadataParts metadata,
            RecordParts records,
            GroupStart groups,
            ClusterStart cluster) {
        this.context = context;
        this.state = state;
        this.metadata = metadata;
        this.records = records;
        this.groups = groups;
        this.cluster = cluster;
    }

    @Override
    public BrokerConfig config() {
        return context.config;
    }

    @Override
    public BrokerClock clock() {
        return context.clock;
    }

    @Override
    public DataFolder folder() {
        return records.folder;
    }

    @Override
    public MetadataStore metadata() {
        return metadata.store;
    }

    @Override
    public Authorizer authorizer() {
        return metadata.authorizer;
    }

    @Override
    public Topics topics() {
        return state.topics();
    }

    @Override
    public TopicDefaults topicDefaults() {
        return metadata.defaults;
    }

    @Override
    public TopicChanges topicChanges() {
        return metadata.changes;
    }

    @Override
    public TopicRegistry registry() {
        return state.registry();
    }

    @Override
    public GroupCoordinator groups() {
        return state.groups();
    }

    @Override
    public TransactionCoordinator transactions() {
        return state.transactions();
    }

    @Override
    public GroupChanges groupChanges() {
        return state.groupChanges();
    }

    @Override
    public GroupLag groupLag() {
        return groups.lag();
    }

    @Override
    public BatchWriter writer() {
        return records.writer;
    }

    @Override
    public RecordHandlers.RecordLimits recordLimits() {
        return records.limits;
    }

    @Override
    public Dispatcher dispatcher() {
        return context.dispatcher;
    }

    @Override
    public BudgetWatch budgets() {
        return context.features.budgets;
    }

    @Override
    public BrokerMetrics metrics() {
        return context.metrics;
    }

    @Override
    public Sampler sampler() {
        return groups.sampler();
    }

    @Override
    public PeriodicTasks periodic() {
        return context.threads.periodic();
    }

    @Override
    public EventExecutor metadataThread() {
        return metadata.thread;
    }

    @Override
    public EventExecutor cleanerThread() {
        return records.cleanerThread;
    }

    @Override
    public EventExecutor workerThread() {
        return context.worker;
    }

    @Override
    public EventExecutor thread(String name) {
        return context.threads.start(name);
    }

    @Override
    public EventExecutor watch(String description, EventExecutor thread) {
        return context.threads.watch(description, thread);
    }

    @Override
    public Optional<Peers> newPeers() {
        return cluster == null ? Optional.empty() : Optional.of(cluster.newPeers());
    }

    @Override
    public Optional<Peers> newBulkPeers() {
        return cluster == null ? Optional.empty() : Optional.of(cluster.newBulkPeers());
    }

    @Override
    public void beforeServing(Runnable step) {
        context.beforeServing.add(step);
    }

    @Override
    public void beforeHandOver(String name, AutoCloseable step) {
        context.beforeHandOver.onClose(name, step);
    }

    @Override
    public void beforeDrain(String name, AutoCloseable step) {
        context.beforeDrain.onClose(name, step);
    }

    @Override
    public void onStop(String name, AutoCloseable step) {
        context.teardown.onClose(name, step);
    }
}
