package io.minikafka.broker.network;

import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.storage.OpenFiles;
import io.netty.channel.Channel;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admission: counts the connections of each {@link ClientKey}, and of all together. At the total limit, the client that has the most
 * loses connections, idle ones first (as in longest queue drop). So no client keeps out the others.
 *
 * <p>Threads: the event loop that accepts connections acquires permits; that of each connection releases its permit.
 */
final class ConnectionLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

    /** How often unused connections are closed while there are too many. */
    private static final long EVICTION_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** How many then: closing one takes a tenth of a millisecond, and others wait. */
    private static final int MAX_CLOSED_TOGETHER = 50;

    /** Unused are those whose last request came earlier than this. Members of groups send one every five seconds. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** While there are too many, that time gets shorter: one client may use thousands of connections now and then. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int PAUSE_SHRINKS = 5; // so many times as fast as the time passes

    private final NetworkConfig config;
    private final OpenFiles files;
    private final OpenConnections open;
    private final Map<Channel, ProtocolDetector> connections;
    private final Map<ClientKey, Integer> counts = new ConcurrentHashMap<>();
    private final AtomicInteger total = new AtomicInteger();
    private ClientKey busiest; // the client that has the most, as far as that is known
    private final OncePerMinute refusals = new OncePerMinute(); // there may be thousands in a second
    private long evictedNanos = System.nanoTime();
    private long crowdedNanos; // since when there are too many

    /** @param connections those that have a permit, until they have ended */
    ConnectionLimiter(
            NetworkConfig config, OpenFiles files, OpenConnections open, Map<Channel, ProtocolDetector> connections) {
        this.config = config;
        this.files = files;
        this.open = open;
        this.connections = connections;
    }

    /** Gives a permit to a new connection, until {@link #release}. Returns false if there is none. */
    boolean tryAcquire(Channel next) {
        ClientKey client = ClientKey.of(next.remoteAddress());
        int count = counts.merge(client, 1, Integer::sum);
        int all = total.incrementAndGet();
        if (count > config.maxConnectionsPerIp()) {
            refuse(next, config.maxConnectionsPerIp() + " from this address already (max.connections.per.ip)");
            return false;
        }
        if (count > countOf(busiest)) {
            busiest = client;
        }
        if (all > config.maxConnections() || !files.allowConnections(all)) {
            closeUnused();
            if (count >= countOf(busiest) || !closeOneOfBusiest()) {
                refuse(next, (all - 1) + " already (max.connections, and half of ulimit -n)");
                return false;
            }
        }
        return true;
    }

    private int countOf(ClientKey client) {
        return client == null ? 0 : counts.getOrDefault(client, 0);
    }

    /** The connection has ended. */
    void release(Channel channel) {
        counts.computeIfPresent(
                ClientKey.of(channel.remoteAddress()), (client, count) -> count == 1 ? null : count - 1);
        total.decrementAndGet();
    }

    private void refuse(Channel next, String reason) {
        release(next);
        open.refused();
        refusals.say(unsaid -> LOG.warn(
                "Refusing the connection of {}: there are {}{}",
                next.remoteAddress(),
                reason,
                OncePerMinute.more(unsaid, "such connections")));
    }

    /** Otherwise one client could keep out all others of its address. A client that is refused now tries again. */
    private void closeUnused() {
        long now = System.nanoTime();
        long sinceNanos = now - evictedNanos;
        if (sinceNanos > EVICTION_INTERVAL_NANOS) {
            evictedNanos = now;
            crowdedNanos = sinceNanos > MAX_PAUSE_NANOS ? now : crowdedNanos;
            long pauseNanos = Math.max(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS - PAUSE_SHRINKS * (now - crowdedNanos));
            busiest = Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            ofBusiest()
                    .filter(connection -> connection.isUnused(pauseNanos))
                    .limit(MAX_CLOSED_TOGETHER)
                    .forEach(ProtocolDetector::closeIdle);
        }
    }

    private Stream<ProtocolDetector> ofBusiest() {
        return connections.values().stream()
                .filter(connection -> connection.clientKey().equals(busiest) && connection.isEvictable());
    }

    private boolean closeOneOfBusiest() {
        Optional<ProtocolDetector> evicted = ofBusiest().findAny();
        evicted.ifPresent(ProtocolDetector::evict);
        return evicted.isPresent();
    }
}
