package io.minikafka.broker.start;

import io.minikafka.broker.config.BoundListeners;
import io.minikafka.broker.config.ListenerConfig;
import io.minikafka.broker.config.Listeners;
import io.minikafka.broker.connection.ListenerPolicy;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.metrics.NetworkMetrics;
import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.network.ListenerService;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.network.UnblockedLoops;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.rpc.RpcService;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.api.NodeRole;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the listeners. Each serves all protocols.
 *
 * <p>Threads: the one that starts the broker.
 */
final class PortStart {
    private static final Logger LOG = LoggerFactory.getLogger("io.minikafka.broker.Broker");
    private static final String LOOPBACK_V4 = "127.0.0.1";
    private static final String LOOPBACK_V6 = "::1";

    private final StartContext context;
    private final Listeners listeners;
    private final LoginPolicy logins;
    private final Consumer<EventExecutor> onLoopStart;
    private final MemoryBudget memory;
    private final OpenConnections connections;
    private final LazyProtocol kafka = new LazyProtocol();
    private final LazyProtocol http = new LazyProtocol();
    private NetworkServer server; // null until the port opens
    private BoundListeners bound; // the same

    /** @param logins at a listener without a name */
    PortStart(StartContext context, LoginPolicy logins, Consumer<EventExecutor> onLoopStart) {
        this.context = context;
        this.onLoopStart = onLoopStart;
        this.listeners = context.config.listeners();
        this.logins = logins;
        this.memory = new MemoryBudget(context.config.network().maxQueuedBytes());
        this.connections = new OpenConnections(context.clock, memory);
        context.connections = connections;
    }

    /** Fails as {@link #open} would if another program listens at one of the ports. */
    static void requireFree(Listeners listeners) throws IOException {
        for (ListenerConfig listener : listeners.all()) {
            NetworkServer.requireFreePort(listener.host(), listener.port());
        }
    }

    /** Fails as {@link #open} would for an address or a certificate. Another program may listen at the ports. */
    static void check(StartContext context) throws IOException {
        Listeners listeners = context.config.listeners();
        listeners.warnings().forEach(LOG::warn);
        for (ListenerConfig listener : listeners.all()) {
            if (listener.protocol().hasTls()) {
                new TlsStart(context, listeners, context.config.dataDir()).check(listener);
            }
            try {
                NetworkServer.requireFreePort(listener.host(), 0);
            } catch (IOException e) {
                NetworkServer.requireFreePort(listener.host(), listener.port()); // so that the reason names this port
            }
        }
    }

    MemoryBudget memory() {
        return memory;
    }

    OpenConnections connections() {
        return connections;
    }

    /** Kafka's protocol, and HTTP. Until they have a factory, a port that is open refuses their connections. */
    LazyProtocol kafka() {
        return kafka;
    }

    LazyProtocol http() {
        return http;
    }

    /**
     * Returns the address of the first listener.
     *
     * @param raft for the connections of other voters, in a cluster
     */
    InetSocketAddress open(DataFolder folder, Optional<ProtocolService> raft) throws IOException {
        listeners.warnings().forEach(LOG::warn);
        // Watching a loop would start its thread, which an idle broker does not need.
        EventLoopGroup loops = NetworkServer.newLoops(
                context.config.network(), loop -> onLoopStart.accept(context.threads.watch("network thread", loop)));
        context.writeLoops.add(loops);
        context.metrics.with(new NetworkMetrics(connections, loops));
        EventLoopGroup unblocked = new UnblockedLoops(
                loops, folder.files(), () -> NetworkServer.newLoops(context.config.network(), loop -> {}));
        server = new NetworkServer(context.config.network(), folder.files().openFiles(), unblocked, connections);
        context.teardown.onClose("network", server);
        ProtocolService rpc = UnblockedLoops.notOnSpareLoop(new RpcService(
                new JsonRpc(context.dispatcher), context.config.network().maxRequestBytes()));
        Optional<ProtocolService> voters = raft.map(UnblockedLoops::notOnSpareLoop);
        boolean hasKey = context.clusterKey().isPresent();
        Optional<TlsStart> tls = hasKey || listeners.tls().mode() != TlsConfig.Mode.OFF
                ? Optional.of(new TlsStart(context, listeners, folder.path()))
                : Optional.empty();
        Map<String, InetSocketAddress> addresses = new HashMap<>();
        for (ListenerConfig listener : listeners.all()) {
            boolean takesVoters =
                    !hasKey && isForBrokers(listener) && scope(listener).includes(ListenerScope.NODES);
            Protocols protocols = context.gate.guard(new Protocols(
                    rpc, UnblockedLoops.notOnSpareLoop(kafka), http, takesVoters ? voters : Optional.empty()));
            Optional<Encryption> encryption =
                    tls.isPresent() ? tls.get().encryption(listener, protocols, voters) : Optional.empty();
            addresses.put(
                    listener.name(), listen(listener, new ListenerService(policy(listener), protocols, encryption)));
        }
        bound = new BoundListeners(listeners, Map.copyOf(addresses));
        context.threads.watch("accepting thread", server.acceptor());
        return bound.first();
    }

    /** Whether brokers that have no key can connect there. */
    private static boolean isForBrokers(ListenerConfig listener) {
        return !listener.isNamed() || listener.protocol() == SecurityProtocol.PLAINTEXT;
    }

    private ListenerPolicy policy(ListenerConfig listener) {
        LoginPolicy own = new LoginPolicy(
                logins.authorizer(),
                listener.isNamed() ? listener.protocol().hasLogins() : logins.isRequired(),
                logins.inCluster() && isForBrokers(listener),
                listener.sasl());
        return new ListenerPolicy(
                listener.name(),
                listener.advertised(),
                own,
                listeners.forControllers().contains(listener),
                scope(listener));
    }

    private ListenerScope scope(ListenerConfig listener) {
        return listeners.scope(
                listener,
                context.config.cluster().isPresent()
                        ? context.config.cluster().get().role()
                        : NodeRole.COMBINED);
    }

    private InetSocketAddress listen(ListenerConfig listener, ListenerService service) throws IOException {
        InetSocketAddress address = server.listen(listener.host(), listener.port(), service);
        if (listeners.isDefaultHost() || listener.host().equalsIgnoreCase("localhost")) {
            listenToo(
                    address.getAddress() instanceof Inet6Address ? LOOPBACK_V4 : LOOPBACK_V6,
                    address.getPort(),
                    service);
        }
        return address;
    }

    /** Clients resolve {@code localhost} to either loopback address. The broker can do without the second one. */
    private void listenToo(String loopback, int port, ListenerService service) throws IOException {
        try {
            server.listen(loopback, port, service);
        } catch (IOException e) {
            if (NetworkInterface.getByInetAddress(InetAddress.getByName(loopback)) != null) { // else there is no IPv6
                LOG.warn("Clients of localhost may reach another program, because the broker {}", e.getMessage());
            }
        }
    }

    /** After {@link #open}. */
    BoundListeners listeners() {
        return bound;
    }

    /** The addresses of the listeners, for the log. After {@link #open}. */
    String describe() {
        return bound.describe();
    }

    /** The port, after {@link #open}. */
    NetworkServer server() {
        return server;
    }
}
