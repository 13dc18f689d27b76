package io.minikafka.broker.start;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.http.HttpServer;
import io.minikafka.broker.network.EarlyConnection;
import io.minikafka.broker.network.Protocols;
import io.netty.channel.Channel;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Decides about connections that come while the broker starts. Health checks get a response at once. The clients of a single
 * broker wait until it has started, so an open port is all that a script has to wait for. A broker of a cluster sends its clients
 * away, because another broker may serve them.
 *
 * <p>Threads: the one that starts the broker calls the methods; the protocols are for any event loop.
 */
final class StartGate {
    static final Supplier<String> RECOVERY = () -> "it recovers its logs";
    static final Supplier<String> RESTORE = () -> "it restores the backup from its bucket";

    private final BrokerConfig config;
    private final Features features;
    private final InstantSource clock;
    private final Set<EarlyConnection> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean isOpen; // written by the thread that starts the broker
    private volatile Supplier<String> reason = RECOVERY; // the same

    StartGate(BrokerConfig config, Features features, InstantSource clock) {
        this.features = features;
        this.config = config;
        this.clock = clock;
    }

    /** @param newReason tells on any thread why the broker has not started yet, for example "it waits for broker 2" */
    void explainWith(Supplier<String> newReason) {
        reason = newReason;
    }

    /** The same protocols behind this gate. */
    Protocols guard(Protocols protocols) {
        ProtocolService http = new Guarded(protocols.http());
        return config.cluster().isPresent()
                ? new Protocols(protocols.rpc(), protocols.kafka(), http, protocols.raft())
                : new Protocols(new Guarded(protocols.rpc()), new Guarded(protocols.kafka()), http, protocols.raft());
    }

    /** The broker has started: its protocols serve all connections, also those that wait. */
    void open() {
        isOpen = true;
        waiting.forEach(EarlyConnection::admit);
        waiting.clear();
    }

    private ProtocolService health() {
        return HttpServer.whileStarting(config.http(), features.httpApis(), reason, clock);
    }

    private final class Guarded implements ProtocolService {
        private final ProtocolService protocol;

        Guarded(ProtocolService protocol) {
            this.protocol = protocol;
        }

        @Override
        public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
            if (isOpen) {
                return protocol.open(channel, peer, memory);
            }
            if (config.cluster().isPresent()) {
                return health().open(channel, peer, memory);
            }
            EarlyConnection connection = new EarlyConnection(channel, peer, memory, protocol, StartGate.this::health);
            channel.pipeline().addLast(connection);
            waiting.add(connection);
            channel.closeFuture().addListener(closed -> waiting.remove(connection));
            if (isOpen) { // since the first look
                connection.admit();
            }
            return connection;
        }
    }
}
