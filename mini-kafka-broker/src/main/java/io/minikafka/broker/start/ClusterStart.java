package io.minikafka.broker.start;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.cluster.ClusterCompaction;
import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.broker.cluster.ClusterContext;
import io.minikafka.broker.cluster.ClusterLag;
import io.minikafka.broker.cluster.ClusterLinks;
import io.minikafka.broker.cluster.ClusterMode;
import io.minikafka.broker.cluster.ClusterOffsets;
import io.minikafka.broker.cluster.ClusterPositions;
import io.minikafka.broker.cluster.ClusterTransactions;
import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.cluster.RaftRelay;
import io.minikafka.broker.cluster.RemovalFile;
import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.cluster.repair.NewCopies;
import io.minikafka.broker.cluster.repair.OtherCopies;
import io.minikafka.broker.cluster.repair.RepairContext;
import io.minikafka.broker.cluster.repair.Repairs;
import io.minikafka.broker.cluster.replica.BrokerConnections;
import io.minikafka.broker.cluster.replica.ReplicaContext;
import io.minikafka.broker.cluster.replica.ReplicaManager;
import io.minikafka.broker.cluster.replica.ReplicaThreads;
import io.minikafka.broker.config.BoundListeners;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.restore.StartRestore;
import io.minikafka.broker.group.GroupPositions;
import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.group.offsets.LeaderOffsets;
import io.minikafka.broker.handler.ControllerHandlers;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.cleaner.OtherReplicas;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metrics.ClusterMetrics;
import io.minikafka.broker.metrics.LinkMetrics;
import io.minikafka.broker.network.ClientRelease;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.broker.records.FollowerFetches;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.DiskProbe;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.topic.HoldFinder;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.Tier;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.transaction.TransactionRouting;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CheckCompaction;
import io.minikafka.common.api.ReadIntact;
import io.minikafka.common.client.ClientThread;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds what only a broker of a cluster has.
 *
 * <p>Threads: the one that starts the broker.
 */
final class ClusterStart {
    private static final Duration ISR_CHECKS = Duration.ofMillis(50);
    private static final Duration HIGH_WATERMARKS = Duration.ofSeconds(5);
    private static final Duration REPAIRS = Duration.ofSeconds(1);
    private static final Duration MISSING_LOGS = Duration.ofSeconds(2);
    private static final int PROBES_IN_DISK_TIMEOUT = 5;

    private final StartContext start;
    private final ClusterConfig config;
    private final DataFolder folder;
    private final DiskStart disk;
    private final EventExecutor metadataThread;
    private final ClusterContext context;
    private final ClusterMode mode;
    private final RetentionStart retention;
    private InetSocketAddress address; // null before the port is open
    private ClientThread forwarder; // null before requests are forwarded
    private volatile Set<TopicPartition> withdrawn = Set.of(); // see NewCopies; written at the start
    private Repairs repairs; // null before the cleaner runs
    private ReplicaManager replicas; // null before the logs are opened

    ClusterStart(
            StartContext start,
            DataFolder folder,
            DiskStart disk,
            EventExecutor metadataThread,
            QuorumLog.Opener opener)
            throws IOException {
        this.start = start;
        this.config = start.config.cluster().orElseThrow();
        this.folder = folder;
        this.disk = disk;
        this.metadataThread = metadataThread;
        ClientThread thread = new ClientThread("mini-kafka-cluster");
        start.teardown.onClose("mini-kafka-cluster", thread);
        context = new ClusterContext(
                start.config.brokerId(),
                config,
                start.clock.clients(),
                thread.loop(),
                start.threads.start("mini-kafka-controller"),
                start.clusterKey(),
                start.config.deletesTopics(),
                disk.watch,
                new BrokerConnections(start.clusterKey().map(ClusterKey::client)));
        disk.watch.watchQueueOf(context.controllerThread());
        Optional<RemovalFile> removal = removalFile(config, folder.files());
        mode = new ClusterMode(context, folder, opener, metadataThread, start.failure::complete, () -> {
            removal.ifPresent(RemovalFile::create);
            start.removal.complete(null);
        });
        start.teardown.onClose("metadata log", mode);
        if (start.isRestoreDue()) {
            mode.beforeFounding(this::restore);
            mode.beforeRegistering(() -> StartRestore.requireNotBegun(start.config));
        } else {
            mode.beforeFounding(() -> start.features.bucket.checkFounder(start.config, folder.files()));
        }
        start.gate.explainWith(mode::waitingFor);
        retention = new RetentionStart(start, folder, mode, thread.loop());
    }

    /** Throws if the file forbids a start. */
    static Optional<RemovalFile> removalFile(ClusterConfig config, FileSystem files) throws IOException {
        Optional<RemovalFile> removal = config.removalFile().map(path -> new RemovalFile(path, files));
        if (removal.isPresent()) {
            removal.get().checkStart();
        }
        return removal;
    }

    /** The port stays open meanwhile, because Kubernetes restarts a container that does not answer its liveness probe. */
    private void restore() {
        start.gate.explainWith(StartGate.RESTORE);
        StartRestore.run(start.config, folder);
        throw new DirectoryRestoredException();
    }

    ClusterMode mode() {
        return mode;
    }

    RetentionStart retention() {
        return retention;
    }

    /** What the other brokers may ask while this one starts. */
    HandlerSet handlers() {
        return new ControllerHandlers(mode.requests());
    }

    /** Takes the connections of other voters to the metadata log. */
    ProtocolService relay() {
        return new RaftRelay(mode::relayTarget);
    }

    /** Returns when this broker belongs to the cluster. */
    void join(BoundListeners listeners) throws IOException {
        try {
            address = listeners.first();
            InetSocketAddress amongBrokers = amongBrokers(listeners);
            mode.join(amongBrokers, listeners.endpoints(amongBrokers));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the cluster", e);
        }
    }

    private InetSocketAddress amongBrokers(BoundListeners listeners) throws IOException, InterruptedException {
        Optional<InetSocketAddress> advertised = listeners.interBroker();
        if (listeners.prefersClusterList()) {
            return mode.ownAddress(advertised);
        }
        if (advertised.isPresent()) {
            return advertised.get();
        }
        String host =
                config.role().mayVote() // others are not in the list, and take the name of their machine as in Kafka
                        ? mode.ownAddress(Optional.empty()).getHostString()
                        : InetAddress.getLocalHost().getCanonicalHostName();
        return InetSocketAddress.createUnresolved(host, listeners.interBrokerPort());
    }

    /** False for a node that is only a controller. */
    boolean hasPartitions() {
        return config.role().hasPartitions();
    }

    /** The address of the port. */
    InetSocketAddress address() {
        return address;
    }

    int sessionTimeoutMs() {
        return (int) config.sessionTimeout().toMillis();
    }

    /** Of topics that set none. */
    int replicationFactor() {
        return config.replicationFactor();
    }

    MetadataStore metadata() {
        return mode.metadata();
    }

    /** Gives the partitions of this broker their roles, and copies those that it follows. */
    ReplicaManager replicas(LogsStart logs) {
        EventLoopGroup loops = ReplicaThreads.newLoops(config.replicaFetchers());
        start.writeLoops.add(loops);
        start.teardown.onClose(
                "mini-kafka-replica",
                () -> loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly());
        ReplicaContext replica = new ReplicaContext(
                context.brokerId(),
                mode.epoch(),
                config.replicaLagMax(),
                () -> TimeUnit.NANOSECONDS.toMillis(start.clock.nanos()),
                mode::hasLease,
                mode.links()::cutOffFrom,
                disk.watch::delayMs,
                disk.hanging::slowBrokers,
                mode::propose,
                context.connections(),
                new TokenBucket(config.moveBytesPerSecond(), start.clock.nanos()));
        replicas = new ReplicaManager(
                replica,
                folder,
                logs.logs(),
                new ReplicaThreads(loops, start.threads.start("mini-kafka-truncation"), logs::onCleaner));
        Tier tier = start.features.bucket;
        mode.replicas().reportLogEnds(() -> replicas.endsWithoutLeader(tier::mayLeadWithEmptyLog));
        mode.replicas().reportLostTails(replicas.lostTails());
        start.metrics.with(new ClusterMetrics(context.brokerId(), mode.metadata(), replicas.isrChanges()));
        start.threads
                .periodic()
                .schedule("changes of in-sync replicas", replicas::check, loops.next(), ISR_CHECKS, ISR_CHECKS);
        start.threads
                .periodic()
                .schedule("high watermarks", replicas::checkpoint, logs.storage(), HIGH_WATERMARKS, HIGH_WATERMARKS);
        return replicas;
    }

    /** Lets the replicas of a partition ask each other how far they have compacted. */
    OtherReplicas compaction(LogsStart logs) {
        ClusterCompaction compaction =
                new ClusterCompaction(context.brokerId(), mode.metadata(), logs.logs(), mode.newPeers());
        start.dispatcher.with(
                ApiMethod.CHECK_COMPACTION,
                Handler.<CheckCompaction.Request, CheckCompaction.Result>of((access, request) ->
                        CompletableFuture.supplyAsync(() -> compaction.answer(request), logs::onCleaner)));
        return retention.guard(compaction);
    }

    /** Lets damaged replicas copy their records from the others. */
    @SuppressWarnings("FutureReturnValueIgnored") // no exception gets there
    void startRepairs(TopicRegistry registry, LogsStart logs, Runnable onRepaired) {
        EventExecutor cleaner = logs.cleanerThread();
        OtherCopies others = new OtherCopies(context.brokerId(), mode.metadata(), registry, mode.newPeers());
        start.dispatcher.with(
                ApiMethod.READ_INTACT,
                Handler.<ReadIntact.Request, ReadIntact.Result>of(
                        (access, request) -> CompletableFuture.supplyAsync(() -> others.answer(request), cleaner)));
        TimerClock clock = start.clock.clients();
        TokenBucket throttle = new TokenBucket(config.moveBytesPerSecond(), clock.nanos());
        RepairContext repair = new RepairContext(others, replicas, throttle, clock, cleaner);
        NewCopies newCopies = new NewCopies(repair, logs.logs(), mode::reportedDamage);
        withdrawn = newCopies.withdrawn();
        repairs = new Repairs(registry, repair, newCopies, onRepaired);
        clock.schedule(cleaner, 0, REPAIRS.toNanos(), PeriodicTasks.surviving("repairs", repairs::poll));
    }

    /** Has nothing copied to the logs any more, so that they can be closed. */
    void closeReplicas() {
        metadataThread.submit(replicas::close).syncUninterruptibly();
        if (repairs != null) {
            repairs.close();
        }
    }

    /** Lets the other brokers lead what this one cannot serve, until it can. */
    void reportOffline(TopicRegistry registry) {
        mode.replicas()
                .reportOffline(() -> Stream.concat(registry.offlineReplicas().stream(), withdrawn.stream())
                        .toList());
        mode.replicas()
                .reportDamaged(() -> registry.troubled().stream()
                        .filter(replica -> !replica.log().damage().pending().isEmpty())
                        .map(Partition::id)
                        .toList());
        start.threads
                .periodic()
                .schedule(
                        "logs that could not be created",
                        registry::createMissingLogs,
                        metadataThread,
                        MISSING_LOGS,
                        MISSING_LOGS);
    }

    /** Lets the other nodes take over while the disk hangs or the links fail. */
    void watchDiskAndLinks(EventExecutor storage, NetworkServer server) {
        Duration probes = start.config.diskTimeout().dividedBy(PROBES_IN_DISK_TIMEOUT);
        BooleanSupplier round = mode.stepAside(disk.hanging);
        ClusterLinks links = mode.links();
        ClientRelease release = server.newClientRelease();
        start.metrics.with(new LinkMetrics(context.brokerId(), mode.metadata(), links::unreachable, links::blocked));
        PeriodicTasks periodic = start.threads.periodic();
        periodic.schedule("probe of the disk", new DiskProbe(folder), storage, probes, probes);
        periodic.schedule(
                "comparison of disks and links",
                () -> {
                    server.refuseConnections(round.getAsBoolean());
                    release.round(links.releasesClients());
                },
                context.loop(),
                Duration.ZERO,
                DiskStart.ROUNDS);
    }

    /** Lets transactions have coordinators and partitions on several brokers. */
    TransactionRouting transactions() {
        return new ClusterTransactions(leaders(), mode.newPeers());
    }

    /** See {@link FeatureContext.Lifecycle#newBulkPeers}. On any thread, after {@link #forwarding}. */
    Peers newBulkPeers() {
        return mode.newPeers(forwarder.loop());
    }

    HoldFinder.Coordinators positions(GroupPositions own) {
        return new ClusterPositions(leaders(), own, mode.newPeers());
    }

    LeaderLag lag() {
        return new ClusterLag(leaders(), mode.newPeers());
    }

    LeaderOffsets offsets() {
        return new ClusterOffsets(leaders(), mode.peers());
    }

    /** Serves simple clients whatever broker they ask. */
    Forwarding forwarding(Dispatcher dispatcher) {
        forwarder = new ClientThread("mini-kafka-forwarder");
        start.teardown.onClose("mini-kafka-forwarder", forwarder);
        Forwarder routing = new Forwarder(
                leaders(),
                mode.metadata(),
                dispatcher,
                newBulkPeers(),
                start.config.security().hasLogins() && start.clusterKey().isPresent());
        start.features.addRouting(routing);
        return routing;
    }

    private PartitionLeaders leaders() {
        return new PartitionLeaders(context.brokerId(), mode.metadata());
    }

    void serveFollowers(RecordHandlers handlers, TopicRegistry registry) {
        handlers.withFollowers(new FollowerFetches(registry, mode.peers()::isReachable));
    }

    /** Returns when a change that the start needs has been made, also if the cluster has no controller for a long time. */
    void insist(Supplier<CompletableFuture<?>> change) {
        mode.insist(change, () -> start.failure.isDone() || start.removal.isDone());
    }
}
