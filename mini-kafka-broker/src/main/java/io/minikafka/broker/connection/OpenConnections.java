package io.minikafka.broker.connection;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.ConnectionStats;
import io.minikafka.common.api.DescribeBroker;
import java.net.SocketAddress;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The open connections, for {@code describeBroker}, metrics and the console.
 *
 * <p>Threads: any. The event loops add and remove connections, hence the concurrent set.
 */
public final class OpenConnections {
    private final Set<Peer> open = ConcurrentHashMap.newKeySet();
    private final ConnectionStats traffic = new ConnectionStats();
    private final AtomicLong accepted = new AtomicLong();
    private final LongAdder refused = new LongAdder();
    private final InstantSource clock;
    private final MemoryBudget memory;
    private final ClosingLog closings = new ClosingLog(System::nanoTime);

    public OpenConnections(InstantSource clock, MemoryBudget memory) {
        this.clock = clock;
        this.memory = memory;
    }

    /** Adds an accepted connection. The caller removes it when it has ended. */
    public Peer add(SocketAddress address, ListenerPolicy listener) {
        Peer peer = new Peer(accepted.incrementAndGet(), address, clock.millis(), traffic, listener, closings);
        open.add(peer);
        return peer;
    }

    public void remove(Peer peer) {
        open.remove(peer);
    }

    /** Counts a connection that was refused because of {@code max.connections}. */
    public void refused() {
        refused.increment();
    }

    /** Describes all open connections, oldest first. */
    public List<DescribeBroker.Connection> described() {
        return open.stream()
                .map(Peer::described)
                .sorted(Comparator.comparingLong(connection -> connection.id))
                .toList();
    }

    /** What each client may do, without other brokers and those who have yet to log in. */
    public List<Access> ofClients() {
        return open.stream()
                .filter(peer ->
                        !peer.isBroker() && !(peer.mayLogIn() && peer.access().isAnonymous()))
                .map(Peer::access)
                .toList();
    }

    public int count() {
        return open.size();
    }

    public long acceptedCount() {
        return accepted.get();
    }

    public long refusedCount() {
        return refused.sum();
    }

    /** The memory that they share. */
    public MemoryBudget memory() {
        return memory;
    }

    /** The traffic of all connections since the start, including closed ones. */
    public ConnectionStats traffic() {
        return traffic;
    }
}
