package io.minikafka.broker.cluster;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.replica.BrokerConnections;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.handler.ControllerHandlers;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.network.TestListener;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.rpc.RpcService;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.DiskWatch;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.client.ClientThread;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A broker without records: its port, its data folder and its part in the cluster. */
final class Member {
    final int id;
    final ClusterMode mode;
    final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final DataFolder folder;
    private final ClientThread cluster;
    private final EventExecutor controller;
    private final EventExecutor metadata;
    private final EventExecutor slow;
    private final NetworkServer server;

    /** Begins to start; {@link #joined} says when it has. */
    Member(int id, int port, Path path, ClusterConfig config, MemoryQuorum quorum) throws IOException {
        this.id = id;
        folder = DataFolder.open(path, id, FileSystem.local());
        cluster = new ClientThread("cluster-" + id);
        controller = new DefaultEventExecutor(new DefaultThreadFactory("controller-" + id));
        metadata = new DefaultEventExecutor(new DefaultThreadFactory("metadata-" + id));
        slow = new DefaultEventExecutor(new DefaultThreadFactory("slow-" + id));
        ClusterContext context = new ClusterContext(
                id,
                config,
                BrokerClock.system(),
                cluster.loop(),
                controller,
                Optional.empty(),
                true,
                new DiskWatch(Duration.ofMinutes(1), Duration.ofMinutes(1), System::nanoTime),
                new BrokerConnections(Optional.empty()));
        mode = new ClusterMode(context, folder, quorum, metadata, reason -> {}, () -> {});
        Dispatcher dispatcher = new Dispatcher(
                new RequestStats(System::nanoTime), new Offload(List.of(slow), slow), new WaitingRequests(1 << 30));
        dispatcher.with(new ControllerHandlers(mode.requests()));
        RpcService rpc = new RpcService(new JsonRpc(dispatcher), 100 << 20);
        NetworkConfig network = new NetworkConfig(1, 100 << 20, -1, 1000, 1000, Duration.ofMinutes(10));
        server = new NetworkServer(
                network,
                FileSystem.local().openFiles(),
                NetworkServer.newLoops(network),
                new OpenConnections(BrokerClock.system(), new MemoryBudget(1 << 30)));
        InetSocketAddress address =
                server.listen("127.0.0.1", port, TestListener.of(new Protocols(rpc, rpc, rpc, Optional.empty())));
        new DefaultThreadFactory("start-" + id, true)
                .newThread(() -> start(address))
                .start();
    }

    private void start(InetSocketAddress address) {
        try {
            mode.join(InetSocketAddress.createUnresolved("127.0.0.1", address.getPort()), List.of());
            mode.metadata().onChange((before, after) -> {});
            mode.awaitActive();
            joined.complete(null);
        } catch (Throwable t) {
            joined.completeExceptionally(t);
        }
    }

    MetadataImage image() {
        return mode.metadata().image();
    }

    BrokerImage.State stateOf(int other) {
        return image().brokers().get(other).state();
    }

    /** Ends it as {@code kill -9} does, as far as the others can see. */
    void kill(MemoryQuorum quorum) {
        quorum.kill(id);
        close();
    }

    void close() {
        server.close();
        for (EventExecutor thread : new EventExecutor[] {controller, metadata, slow}) {
            thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly();
        }
        cluster.close();
        folder.close();
    }
}
