package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.network.TestListener;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.FollowerFetches;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.rpc.RpcService;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The logs, replicas and port of a broker that belongs to a cluster. A test gives it each image by hand. It serves produce, fetch
 * and listOffsets.
 */
public final class ReplicaBroker {
    final int id;
    public final TopicRegistry registry;
    final int port;
    final FaultyDisk disk;

    /** How many it has begun to serve. */
    final AtomicInteger requests = new AtomicInteger();

    final Set<Integer> fetchWaitsMs = ConcurrentHashMap.newKeySet();

    /** How many of the next responses with records reach the follower without them. */
    final AtomicInteger responsesToLose = new AtomicInteger();

    private final ReplicaManager replicas;
    private final DataFolder folder;
    private final LogManager logs;
    private final EventExecutor metadata = new DefaultEventExecutor();
    private final ScheduledExecutorService flush = Executors.newScheduledThreadPool(2);
    private final EventExecutor slow = new DefaultEventExecutor();
    private final EventLoopGroup copying = ReplicaThreads.newLoops(1);
    private final EventLoopGroup loops;
    private final NetworkServer server;
    private MetadataImage image = MetadataImage.EMPTY;

    ReplicaBroker(int id, int wantedPort, Path path, MetadataImage first, IsrRequests isr, Duration lagTimeMax)
            throws Exception {
        this(id, wantedPort, path, first, isr, lagTimeMax, new FaultyDisk());
    }

    public ReplicaBroker(
            int id,
            int wantedPort,
            Path path,
            MetadataImage first,
            IsrRequests isr,
            Duration lagTimeMax,
            FaultyDisk disk)
            throws Exception {
        this.id = id;
        this.disk = disk;
        NetworkConfig network = new NetworkConfig(1, 100 << 20, -1, 1000, 1000, Duration.ofMinutes(10));
        loops = NetworkServer.newLoops(network);
        folder = DataFolder.open(path, id, disk);
        logs = LogManager.open(
                folder, new LogContext(disk, BrokerClock.system(), slow, Duration.ofDays(1), FlushThreads.of(flush)));
        ReplicaContext context = new ReplicaContext(
                id,
                1,
                lagTimeMax,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                () -> true,
                Set::of,
                () -> 0,
                Set::of,
                isr,
                new BrokerConnections(Optional.empty()),
                new TokenBucket(Long.MAX_VALUE, System.nanoTime()));
        replicas = new ReplicaManager(context, folder, logs, new ReplicaThreads(copying, slow, slow));
        registry = new TopicRegistry(
                logs,
                new TopicDefaults(id, TopicConfig.defaults(Map.of())),
                new InternalConfigs(Map.of()),
                metadata,
                replicas,
                new BucketFeature());
        image = first;
        metadata.submit(() -> registry.open(first)).syncUninterruptibly();
        copying.next().scheduleAtFixedRate(replicas::check, 50, 50, TimeUnit.MILLISECONDS);
        Dispatcher dispatcher = new Dispatcher(
                new RequestStats(System::nanoTime), new Offload(List.of(slow), slow), new WaitingRequests(1 << 30));
        BatchWriter writer = new BatchWriter(100 << 20, BrokerClock.system(), List.of(slow), slow, Long.MAX_VALUE);
        dispatcher.with(new RecordHandlers(
                        null, // creates topics, but the test does that
                        registry,
                        writer,
                        null, // is for transactions
                        new RecordHandlers.RecordLimits(false, 100 << 20, () -> 1L << 30),
                        BrokerClock.system())
                .withFollowers(new FollowerFetches(registry, other -> CompletableFuture.completedFuture(true))));
        dispatcher.with(new Requests());
        RpcService rpc = new RpcService(new JsonRpc(dispatcher), 100 << 20);
        server = new NetworkServer(
                network,
                FileSystem.local().openFiles(),
                loops,
                new OpenConnections(BrokerClock.system(), new MemoryBudget(1 << 30)));
        port = server.listen("127.0.0.1", wantedPort, TestListener.of(new Protocols(rpc, rpc, rpc, Optional.empty())))
                .getPort();
    }

    private final class Requests implements RequestHook {
        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            requests.incrementAndGet();
            if (request instanceof Fetch.Request fetch) {
                fetchWaitsMs.add(fetch.maxWaitMs);
            }
            handler.accept(responsesToLose.get() > 0 ? exchange.answeredTo(new Losing<>(exchange)) : exchange);
        }
    }

    private final class Losing<R> implements Responder<R> {
        private final Exchange<R> exchange;

        Losing(Exchange<R> exchange) {
            this.exchange = exchange;
        }

        @Override
        @SuppressWarnings("unchecked") // only fetches have regions
        public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
            if (!regions.isEmpty() && responsesToLose.getAndDecrement() > 0) {
                regions.forEach(LogRegion::close);
                exchange.reply((R) new Fetch.Result(List.of()));
            } else {
                exchange.reply(result, regions);
            }
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            exchange.fail(failure);
        }

        @Override
        public void none() {
            exchange.abandon();
        }
    }

    void onEventLoop(Runnable task) {
        loops.submit(task).syncUninterruptibly();
    }

    void apply(MetadataImage next) {
        MetadataImage before = image;
        image = next;
        metadata.submit(() -> registry.apply(before, next)).syncUninterruptibly();
    }

    Set<TopicPartition> lostTails() {
        return replicas.lostTails();
    }

    boolean needsNewCopy(TopicPartition partition) {
        return replicas.needsNewCopy(replica(partition));
    }

    public Partition replica(TopicPartition partition) {
        return registry.replica(partition).orElseThrow();
    }

    /** The first steps of a stop, after which images can still arrive. */
    void stopCopying() {
        metadata.submit(replicas::close).syncUninterruptibly();
        copying.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** As after {@code kill -9}: nothing is flushed, and no checkpoint is written. */
    public void kill() {
        server.close();
        replicas.close();
        for (EventExecutor thread : new EventExecutor[] {metadata, slow}) {
            thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        }
        copying.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        flush.shutdownNow();
        logs.closeAll();
        folder.close();
    }
}
