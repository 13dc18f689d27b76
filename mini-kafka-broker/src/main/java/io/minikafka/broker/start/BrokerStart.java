package io.minikafka.broker.start;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.ClusterKeys;
import io.minikafka.broker.config.MessageSizeCheck;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.restore.StartRestore;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupPositions;
import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.offsets.LeaderOffsets;
import io.minikafka.broker.handler.BrokerDescription;
import io.minikafka.broker.handler.ClusterHandlers;
import io.minikafka.broker.handler.ConfigHandlers;
import io.minikafka.broker.handler.CoordinatorFinder;
import io.minikafka.broker.handler.LogLevels;
import io.minikafka.broker.handler.MetadataHandler;
import io.minikafka.broker.handler.SingleBrokerHandlers;
import io.minikafka.broker.handler.TopicHandlers;
import io.minikafka.broker.health.Watchdog;
import io.minikafka.broker.http.HttpServer;
import io.minikafka.broker.http.stream.StreamRoute;
import io.minikafka.broker.kafka.api.KafkaService;
import io.minikafka.broker.log.cleaner.OtherReplicas;
import io.minikafka.broker.metadata.BrokerIdentity;
import io.minikafka.broker.metadata.MetadataCommand.CreateTopic;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metrics.IdentityMetrics;
import io.minikafka.broker.metrics.TopicMetrics;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.RandomIds;
import io.minikafka.broker.topic.BrokerChanges;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.HoldFinder;
import io.minikafka.broker.topic.InitialTopics;
import io.minikafka.broker.topic.ReplicaRoles;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.NewTopicSettings;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionRouting;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ListPositions;
import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a broker, in this order: data folder, logs, port, cluster, topics, groups, transactions, features, records.
 * The classes {@code …Start} of this package create the parts of the core, and each of the {@link Features} creates its own.
 *
 * <p>Threads: the one that starts the broker.
 */
public final class BrokerStart {
    private static final Logger LOG = LoggerFactory.getLogger("io.minikafka.broker.Broker");

    private final FileSystem files;
    private final StartContext context;
    private final DiskStart disk;
    private final BrokerConfig config;
    private final Features features;
    private final TopicDefaults defaults;
    private final InternalConfigs internal;
    private PortStart port; // null before run
    private ClusterStart cluster; // null for a single broker, which loads no class of a cluster
    private InetSocketAddress address; // of a single broker; null before its port opens
    private boolean isNewInCluster; // it has founded or joined it in this start
    private boolean hasFounded;
    private boolean hasOpenedLogs;
    private BatchWriter writer; // null before the state is started

    private GroupStart groupStart; // the same
    private TransactionRouting routing = TransactionRouting.SINGLE_BROKER;
    private LeaderLag otherLeaders = LeaderLag.NONE;
    private LeaderOffsets otherOffsets = LeaderOffsets.NONE;

    /** @param teardown gets each step that has to be undone */
    public BrokerStart(
            BrokerConfig config,
            FileSystem files,
            BrokerClock clock,
            Optional<RequestHook> hook,
            LoginPolicy logins,
            Teardown teardown) {
        this.files = files;
        this.context = new StartContext(config, clock, hook, logins, teardown);
        this.disk = new DiskStart(context);
        this.config = config;
        this.features = context.features;
        this.defaults = new TopicDefaults(config.brokerId(), config.topicDefaults(), config.tiering());
        this.internal = config.internalConfigs();
    }

    /**
     * Returns when the broker serves clients.
     *
     * @param opener of the metadata log; only used in a cluster
     */
    public Started run(Supplier<QuorumLog.Opener> opener) throws IOException {
        config.notes().forEach(LOG::warn);
        if (!files.exists(config.dataDir())) { // a start that fails because of the port leaves no new folder behind
            PortStart.requireFree(config.listeners());
        }
        SecurityStart security = new SecurityStart(context);
        port = new PortStart(
                context, security.policy(), config.cluster().isPresent() ? disk.watch::watchQueueOf : loop -> {});
        FileSystem watched = disk.watch.watch(files);
        prepareDirectory(watched);
        DataFolder folder = DataFolder.open(config.dataDir(), config.brokerId(), watched);
        context.teardown.onClose("data folder", folder);
        LogsStart logs = new LogsStart(context, folder);
        context.teardown.onClose("clean-shutdown mark", () -> finishCleanMark(folder));
        EventExecutor metadataThread =
                context.threads.watch("metadata thread", context.threads.start("mini-kafka-metadata"));
        if (config.cluster().isPresent()) {
            joinCluster(folder, metadataThread, opener.get());
        }
        BrokerIdentity identity = new BrokerIdentity(config.brokerId(), folder.clusterId(), SoftwareVersion.CURRENT);
        context.metrics.with(new IdentityMetrics(identity));
        MetadataStore metadata = cluster == null ? logs.loadMetadata(metadataThread) : cluster.metadata();
        if (cluster == null && address == null) {
            address = port.open(folder, Optional.empty()); // before the logs are recovered, for health checks
        }
        TopicRegistry registry = openPartitions(logs, metadata, metadataThread);
        if (cluster != null) {
            cluster.reportOffline(registry);
            cluster.watchDiskAndLinks(logs.storage(), port.server());
            cluster.mode().awaitActive();
        }
        security.serve(folder, metadata, this::change);
        TopicChanges changes = new TopicChanges(metadata, registry, defaults, internal, features.bucket);
        Topics topics = serveTopics(identity, metadata, registry, changes);
        BrokerState state = startState(topics, folder, metadata, registry, logs);
        if (cluster != null) {
            CoordinatorElections elections = new CoordinatorElections(metadata, state.groups(), state.transactions());
            metadataThread.execute(() -> registry.onLeadership(elections));
            context.dispatcher.with(cluster.forwarding(context.dispatcher));
        }
        features.start(new FeatureContext(
                config,
                context.clock,
                folder,
                metadata,
                security.policy().authorizer(),
                state.topics(),
                defaults,
                changes,
                state.registry(),
                state.groups(),
                state.transactions(),
                state.groupChanges(),
                groupStart.lag(),
                writer,
                recordLimits(),
                context.dispatcher,
                context.metrics,
                features.budgets,
                groupStart.sampler(),
                context.threads.periodic(),
                metadataThread,
                logs.cleanerThread(),
                context.worker,
                new FeatureLifecycle(context, cluster)));
        serveConfigs(metadata, changes, state.groupChanges());
        context.securityProblems.add(new LossRisks(config, metadata, defaults, internal)::problems);
        groupStart.awaitIfEmpty();
        if (cluster != null) {
            cluster.mode().awaitVoters();
        }
        if (!config.initialTopics().isEmpty()) {
            createInitialTopics(state.topics(), metadata);
        }
        MessageSizeCheck.warning(config, metadata.image(), defaults).ifPresent(LOG::warn);
        Started broker = serve(identity, folder, metadata, state, security);
        if (cluster != null) {
            context.teardown.onClose("clean stop in the cluster", cluster.mode()::leave);
            context.teardown.onClose("features of a leader", context.beforeHandOver);
            context.awaitReady = cluster.mode()::awaitRedundancy;
        }

        context.teardown.onClose("log line", () -> LOG.info("Stopping broker {}", config.brokerId()));
        LOG.info(
                "Started broker {} of cluster {} at {}, version {}, partitions: {}, data folder: {}",
                config.brokerId(),
                identity.clusterId(),
                port.describe(),
                identity.version(),
                registry.partitions().size(),
                folder.path());
        return broker;
    }

    /**
     * Runs those checks of {@link #run} that only read, in the same order, so another broker may have the data folder and the ports.
     * It opens no log, and asks neither the other brokers nor the bucket, because a start writes to both when it checks them.
     */
    public void check(Supplier<QuorumLog.Opener> opener) throws IOException {
        config.notes().forEach(LOG::warn);
        SecurityStart security = new SecurityStart(context);
        if (!context.isRestoreDue()) {
            features.bucket.requireNoUnfinishedRestore(config, files);
        }
        Optional<String> clusterId = DataFolder.check(config.dataDir(), config.brokerId(), files);
        MetadataImage stored = MetadataImage.EMPTY;
        if (config.cluster().isEmpty()) {
            stored = LogsStart.readMetadata(files, config.dataDir(), clusterId);
        } else {
            Objects.requireNonNull(opener.get());
            ClusterStart.removalFile(config.cluster().get(), files);
        }
        PortStart.check(context);
        config.tiering().checkStored(stored);
        security.check(files, stored);
    }

    /** A broker of a cluster restores later, when it knows that the others have no cluster. */
    private void prepareDirectory(FileSystem watched) throws IOException {
        if (!context.isRestoreDue()) {
            features.bucket.requireNoUnfinishedRestore(config, files);
            features.bucket.requireNoSkippedRestore(config, files);
        } else if (config.cluster().isEmpty()) {
            restoreAlone(watched);
        }
        features.bucket.checkDirectory(config, files);
    }

    /** Opens the port first, because a liveness probe would end a long restore. The port stays open, so its clients go on waiting. */
    private void restoreAlone(FileSystem watched) throws IOException {
        try (DataFolder folder = DataFolder.open(config.dataDir(), config.brokerId(), watched)) {
            context.gate.explainWith(StartGate.RESTORE);
            address = port.open(folder, Optional.empty());
            StartRestore.run(config, folder);
            context.gate.explainWith(StartGate.RECOVERY);
        }
    }

    /** Opening the folder has removed the mark, which is still right if the start fails before it opens a log. */
    private void finishCleanMark(DataFolder folder) throws IOException {
        if (!hasOpenedLogs && folder.stoppedCleanly()) {
            folder.markClean();
        }
        folder.listFiles(); // only now, because the metadata log closes after the other logs
    }

    /** Opens the port first, so that brokers that start together find each other. */
    private void joinCluster(DataFolder folder, EventExecutor metadataThread, QuorumLog.Opener opener)
            throws IOException {
        cluster = new ClusterStart(context, folder, disk, metadataThread, opener);
        context.dispatcher.with(cluster.handlers());
        port.open(folder, Optional.of(cluster.relay()));
        Optional<String> ownId = folder.isInCluster() ? Optional.empty() : Optional.of(folder.clusterId());
        if (folder.isInCluster()) {
            features.bucket.requireNoSkippedRestore(config, files);
        }
        cluster.join(port.listeners());
        isNewInCluster = ownId.isPresent();
        hasFounded = ownId.equals(Optional.of(folder.clusterId()));
        routing = cluster.transactions();
        otherLeaders = cluster.lag();
        otherOffsets = cluster.offsets();
    }

    private TopicRegistry openPartitions(LogsStart logs, MetadataStore metadata, EventExecutor owner) {
        if (cluster == null || cluster.hasPartitions()) {
            config.tiering().checkStored(metadata.image());
        }
        logs.folder().excludeOlderReleases();
        hasOpenedLogs = true;
        ReplicaRoles roles = cluster == null ? ReplicaRoles.ALONE : cluster.replicas(logs);
        TopicRegistry registry = new TopicRegistry(logs.logs(), defaults, internal, owner, roles, features.bucket);
        if (cluster != null) {
            cluster.retention().compare(registry, logs.storage());
        }
        if (isNewInCluster) {
            registry.beganWith(metadata.image(), hasFounded);
        }
        registry.open(metadata.image());
        metadata.onChange(registry::apply);
        logs.recovered();
        if (cluster != null) {
            context.teardown.onClose("replicas", cluster::closeReplicas);
            cluster.retention().update(registry, owner);
        }
        logs.startCleaner(registry, cluster == null ? OtherReplicas.NONE : cluster.compaction(logs));
        LongAdder repaired = DamageStart.start(context, logs, registry);
        if (cluster != null) {
            cluster.startRepairs(registry, logs, repaired::increment);
        }
        return registry;
    }

    private BrokerState startState(
            Topics topics, DataFolder folder, MetadataStore metadata, TopicRegistry registry, LogsStart logs) {
        groupStart = new GroupStart(context, metadata, leaders(metadata), registry);
        GroupCoordinator groups = groupStart.coordinator(groupConfig(), folder);
        groupStart.awaitAfterLoss(groups);
        logs.forgetLostRecords();
        groupStart.serve(groups, otherLeaders, otherOffsets);
        RetentionManager retention = logs.startRetention(registry, leaders(metadata), positions(groups));
        TransactionStart transactions = new TransactionStart(
                context,
                topics,
                new TransactionStart.Leaders(registry, leaders(metadata), groups, metadata, routing, folder));
        TransactionCoordinator coordinator = transactions.run();
        List<EventExecutor> writers = context.threads.startForLoops(
                "mini-kafka-writer", config.network().threads());
        context.writeLoops.add(writers);
        writer = new BatchWriter(
                config.network().maxRequestBytes(),
                context.clock,
                writers,
                context.threads.start("mini-kafka-compressor"),
                port.memory().forOffloadedRequests());
        writer.withSchemas(features.schemas);
        GroupChanges groupChanges = new GroupChanges(metadata, config.settings(), features.queues::topicsOf);
        return new BrokerState(
                topics,
                registry,
                groups,
                coordinator,
                features.queues,
                features.schemas,
                configs(metadata),
                groupChanges,
                retention);
    }

    private HoldFinder.Coordinators positions(GroupCoordinator groups) {
        context.dispatcher.with(
                ApiMethod.LIST_POSITIONS,
                Handler.<ListPositions.Request, ListPositions.Result>of(
                        (access, request) -> new GroupPositions(groups).list(request)));
        return cluster == null
                ? (brokerId, request) -> new GroupPositions(groups).list(request)
                : cluster.positions(new GroupPositions(groups));
    }

    /** After a failover, no session may end before that of the broker which had the group. */
    private GroupConfig groupConfig() {
        return cluster == null ? config.groups() : config.groups().withShortestSession(cluster.sessionTimeoutMs());
    }

    private PartitionLeaders leaders(MetadataStore metadata) {
        return new PartitionLeaders(config.brokerId(), metadata);
    }

    private BrokerAddresses addresses(MetadataStore metadata) {
        return new BrokerAddresses(config.brokerId(), metadata);
    }

    private ConfigViews configs(MetadataStore metadata) {
        return new ConfigViews(metadata, config.settings(), defaults, internal, config.dataDir());
    }

    private Topics serveTopics(
            BrokerIdentity identity, MetadataStore metadata, TopicRegistry registry, TopicChanges changes) {
        Map<String, String> given = config.settings().given();
        NewTopicSettings newTopics = new NewTopicSettings(
                defaults,
                config.defaultPartitions(),
                cluster == null ? 1 : cluster.replicationFactor(),
                new CreateTopic.Unset(
                        !given.containsKey(BrokerConfig.NUM_PARTITIONS.name()),
                        !given.containsKey(ClusterKeys.REPLICATION_FACTOR.name())),
                config.topicNames());
        Topics topics =
                new Topics(metadata, registry, newTopics, config.deletesTopics(), RandomIds::next, context.clock);
        if (cluster == null || cluster.hasPartitions()) {
            change(() -> topics.createInternal(config.offsetsTopic()));
        }
        context.dispatcher
                .with(new MetadataHandler(
                        identity,
                        addresses(metadata),
                        metadata,
                        topics,
                        registry,
                        config.autoCreateTopics(),
                        config.network().maxRequestBytes()))
                .with(new TopicHandlers(topics, changes));
        context.metrics.with(new TopicMetrics(registry));
        return topics;
    }

    private void createInitialTopics(Topics topics, MetadataStore metadata) {
        if (cluster == null || cluster.hasPartitions()) {
            new InitialTopics(topics, metadata, this::change).create(config.initialTopics(), Duration.ofMinutes(2));
        } else {
            LOG.warn("create.topics has no effect on a node that is only a controller; set it on the brokers");
        }
    }

    private void serveConfigs(MetadataStore metadata, TopicChanges changes, GroupChanges groupChanges) {
        context.dispatcher.with(new ConfigHandlers(
                changes,
                new BrokerChanges(metadata, config.settings(), defaults, internal),
                groupChanges,
                new LogLevels(config.brokerId()),
                configs(metadata)));
    }

    /** Makes a change of the metadata without which the broker cannot start. */
    private void change(Supplier<CompletableFuture<?>> change) {
        if (cluster != null) {
            cluster.insist(change);
            return;
        }
        try {
            change.get().join();
        } catch (CompletionException e) {
            throw BrokerException.of(e);
        }
    }

    private RecordHandlers.RecordLimits recordLimits() {
        return new RecordHandlers.RecordLimits(
                config.autoCreateTopics(), config.network().maxRequestBytes(), port.memory()::responseCapacity);
    }

    private void serveRecords(BrokerState state) {
        RecordHandlers records = new RecordHandlers(
                state.topics(),
                state.registry(),
                writer,
                routing.entry(state.transactions()),
                recordLimits(),
                context.clock);
        if (cluster != null) {
            cluster.serveFollowers(records, state.registry());
        }
        context.dispatcher.with(records.withSchemas(features.schemas));
    }

    /** Serves clients in all protocols. */
    private Started serve(
            BrokerIdentity identity,
            DataFolder folder,
            MetadataStore metadata,
            BrokerState state,
            SecurityStart security)
            throws IOException {
        TopicRegistry registry = state.registry();
        serveRecords(state);
        context.beforeServing.forEach(Runnable::run);
        CoordinatorFinder coordinators = new CoordinatorFinder(
                leaders(metadata),
                addresses(metadata),
                () -> state.topics().createInternal(config.transactions().stateTopic()));
        Watchdog watchdog = new Watchdog(context.threads.periodic(), disk.hanging::look, context.failure::complete);
        BrokerReadiness readiness = new BrokerReadiness(
                state.groups(),
                registry,
                watchdog,
                disk.watch,
                cluster == null ? null : cluster.mode(),
                config.brokerId(),
                metadata::image);
        context.dispatcher.with(new ClusterHandlers(
                identity,
                coordinators,
                new BrokerDescription(
                        identity,
                        context.clock.millis(),
                        folder.path(),
                        port.connections(),
                        context.dispatcher.requests(),
                        context.securityProblems,
                        features.budgets,
                        readiness::problems)));
        if (cluster == null) {
            context.dispatcher.with(new SingleBrokerHandlers(config.brokerId(), registry));
        }
        context.teardown.onClose("metrics", context.metrics);

        port.kafka()
                .createWith(() -> new KafkaService(
                                context.dispatcher,
                                addresses(metadata),
                                registry,
                                new KafkaService.Coordinators(
                                        state.groups(),
                                        config.offersConsumerProtocol(),
                                        state.transactions(),
                                        routing.entry(state.transactions()),
                                        coordinators),
                                configs(metadata),
                                writer,
                                config.batchingPauseMs(),
                                security.logins())
                        .withFeatures(features::addKafkaApis));
        port.http().createWith(() -> httpServer(registry, readiness, security));
        NetworkServer server = port.server();
        if (cluster == null) {
            context.teardown.onClose("network", server); // before the logs, although it was opened before them
        }
        context.teardown.onClose("requests under way", server::drain);
        context.teardown.onClose("features", context.beforeDrain);
        context.teardown.onClose("watchdog", watchdog);
        context.onWatch(() -> watchdog.start(BrokerThreads.WATCHDOG_INTERVAL, server::ensureOpen));
        context.gate.open();
        return new Started(
                identity.clusterId(), state, metadata, cluster == null ? address : cluster.address(), context);
    }

    private HttpServer httpServer(TopicRegistry registry, BrokerReadiness readiness, SecurityStart security) {
        JsonRpc rpc = new JsonRpc(context.dispatcher);
        StreamRoute streams = new StreamRoute(context.dispatcher, registry, config.http(), System::nanoTime)
                .withSchemas(features.schemas);
        return new HttpServer(
                config.http(),
                rpc,
                new HttpServer.Additions(streams, features.httpRoutes(rpc), features.httpApis()),
                new HttpServer.Monitoring(readiness, context.metrics),
                security.logins(),
                context.clock);
    }

    /** The parts that a running broker keeps. */
    public record Started(
            String clusterId,
            BrokerState state,
            MetadataStore metadata,
            InetSocketAddress address,
            StartContext context) {}
}
