package io.minikafka.quorum;

import io.minikafka.broker.cluster.QuorumLogContract;
import io.minikafka.broker.cluster.RaftRelay;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.network.TestListener;
import io.minikafka.broker.storage.FileSystem;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Voters in this process. Each has its own port, which relays as a broker's port does. */
final class RelayedMachines implements QuorumLogContract.Machines {
    private final QuorumLog.Opener opener;
    private final Path folder;
    private final Map<Integer, Machine> machines = new HashMap<>();

    private static final class Machine {
        final Set<Channel> connections = ConcurrentHashMap.newKeySet(); // that other voters have opened
        final Set<Channel> forgotten = ConcurrentHashMap.newKeySet();
        int port;
        NetworkServer server;
        volatile QuorumLog log;
        CompletableFuture<Void> ended = CompletableFuture.completedFuture(null); // the log before
    }

    RelayedMachines(Path folder) {
        this(folder, new RatisOpener());
    }

    RelayedMachines(Path folder, QuorumLog.Opener opener) {
        this.opener = opener;
        this.folder = folder;
    }

    @Override
    public InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("127.0.0.1", running(id).port);
    }

    private Machine running(int id) {
        Machine machine = machines.computeIfAbsent(id, i -> new Machine());
        if (machine.server == null) {
            listen(machine);
        }
        return machine;
    }

    private static void listen(Machine machine) {
        NetworkConfig config = new NetworkConfig(1, 1 << 20, 1 << 20, 100, 100, Duration.ofMinutes(1));
        ProtocolService none = (channel, peer, memory) -> {
            throw new AssertionError("only voters connect");
        };
        RaftRelay relay = new RaftRelay(() -> Optional.ofNullable(machine.log).map(QuorumLog::relayTarget));
        ProtocolService counted = (channel, peer, memory) -> {
            machine.connections.add(channel);
            channel.closeFuture().addListener(closed -> machine.connections.remove(channel));
            return relay.open(channel, peer, memory);
        };
        machine.server = new NetworkServer(
                config,
                FileSystem.local().openFiles(),
                NetworkServer.newLoops(config),
                new OpenConnections(InstantSource.system(), new MemoryBudget(1 << 20)));
        try {
            machine.port = machine.server
                    .listen(
                            "127.0.0.1",
                            machine.port,
                            TestListener.of(new Protocols(none, none, none, Optional.of(counted))))
                    .getPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The working connections to this voter. */
    long connections(int id) {
        Machine machine = machines.get(id);
        return machine.connections.stream()
                .filter(channel -> !machine.forgotten.contains(channel))
                .count();
    }

    /** Those that {@link #forgetConnections} has cut, and that the voter has not closed yet. */
    long forgottenConnections(int id) {
        return machines.get(id).forgotten.stream().filter(Channel::isOpen).count();
    }

    /** Drops all bytes of the open connections to this voter, as a firewall does that has forgotten them. New ones work. */
    void forgetConnections(int id) {
        Machine machine = machines.get(id);
        for (Channel channel : machine.connections) {
            machine.forgotten.add(channel);
            channel.pipeline().addFirst(new BlackHole());
        }
    }

    private static final class BlackHole extends ChannelDuplexHandler {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object bytes) {
            ReferenceCountUtil.release(bytes);
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object bytes, ChannelPromise written) {
            ReferenceCountUtil.release(bytes);
            written.setSuccess();
        }
    }

    Path folder(int id) {
        return folder.resolve("broker-" + id);
    }

    private QuorumLog.Place place(int id) {
        return new QuorumLog.Place(
                folder(id), folder.getFileName().toString(), id, Optional.empty()); // tests run side by side
    }

    @Override
    public QuorumLog found(int id, MetadataImage first, QuorumLog.Listener listener) throws IOException {
        InetSocketAddress address = address(id);
        QuorumLog log = opener.found(place(id), address, first, listener);
        running(id).log = log;
        return log;
    }

    @Override
    public QuorumLog open(int id, QuorumLog.Listener listener) throws IOException {
        Machine machine = running(id);
        machine.ended.join();
        QuorumLog log = opener.open(place(id), listener);
        machine.log = log;
        return log;
    }

    @Override
    public void kill(int id) {
        Machine machine = machines.get(id);
        machine.server.drain();
        machine.server.close();
        machine.server = null;
        // Closing takes seconds, which would hold up the common pool, and with it the other voters in this process.
        machine.ended = CompletableFuture.runAsync(
                machine.log::close, Thread.ofPlatform().daemon()::start);
        machine.log = null;
    }

    /** Returns when a voter that was killed no longer uses its files. */
    void awaitEnd(int id) {
        machines.get(id).ended.join();
    }

    @Override
    public void move(int id) {
        machines.get(id).port = 0;
    }

    @Override
    public void close() {
        machines.values().forEach(machine -> machine.ended.join());
        machines.values().stream().filter(machine -> machine.server != null).forEach(machine -> machine.server.close());
    }
}
