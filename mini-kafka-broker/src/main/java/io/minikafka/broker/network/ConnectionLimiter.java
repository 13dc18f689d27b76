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
 * Decides who may connect. Where more want to than there may be, the address that has the most connections loses some, so nobody keeps
 * out other addresses.
 *
 * <p>Threads: the event loop that accepts connections asks; that of each connection says that it has ended.
 */
final class ConnectionLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

    /** How often unused connections are closed while there are too many. */
    private static final long MAKING_ROOM_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** How many then: closing one takes a tenth of a millisecond, and others wait. */
    private static final int MAX_CLOSED_TOGETHER = 50;

    /** Unused are those whose last request came earlier than this. Members of groups send one every five seconds. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Until there is room, that time gets shorter: one client may use thousands of connections now and then. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int PAUSE_SHRINKS = 5; // so many times as fast as the time passes

    private final NetworkConfig config;
    private final OpenFiles files;
    private final OpenConnections open;
    private final Map<Channel, ProtocolDetector> connections;
    private final Map<ClientKey, Integer> counts = new ConcurrentHashMap<>();
    private final AtomicInteger total = new AtomicInteger();
    private ClientKey busiest; // who has the most, as far as that is known
    private final OncePerMinute refusals = new OncePerMinute(); // there may be thousands in a second
    private long madeRoomNanos = System.nanoTime();
    private long crowdedNanos; // since when there are too many

    /** @param connections those that have a place, until they have ended */
    ConnectionLimiter(
            NetworkConfig config, OpenFiles files, OpenConnections open, Map<Channel, ProtocolDetector> connections) {
        this.config = config;
        this.files = files;
        this.open = open;
        this.connections = connections;
    }

    /** Gives a place to a new connection, until {@link #leave}. Returns false if there is none. */
    boolean take(Channel next) {
        ClientKey address = ClientKey.of(next.remoteAddress());
        int count = counts.merge(address, 1, Integer::sum);
        int all = total.incrementAndGet();
        if (count > config.maxConnectionsPerIp()) {
            refuse(next, config.maxConnectionsPerIp() + " from this address already (max.connections.per.ip)");
            return false;
        }
        if (count > countOf(busiest)) {
            busiest = address;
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

    private int countOf(ClientKey address) {
        return address == null ? 0 : counts.getOrDefault(address, 0);
    }

    /** The connection has ended. */
    void leave(Channel channel) {
        counts.computeIfPresent(
                ClientKey.of(channel.remoteAddress()), (address, count) -> count == 1 ? null : count - 1);
        total.decrementAndGet();
    }

    private void refuse(Channel next, String reason) {
        leave(next);
        open.refused();
        refusals.say(unsaid -> LOG.warn(
                "Refusing the connection of {}: there are {}{}",
                next.remoteAddress(),
                reason,
                OncePerMinute.more(unsaid, "such connections")));
    }

    /** Otherwise one client could keep out all others of its address. Who is refused now tries again. */
    private void closeUnused() {
        long now = System.nanoTime();
        long sinceNanos = now - madeRoomNanos;
        if (sinceNanos > MAKING_ROOM_NANOS) {
            madeRoomNanos = now;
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
                .filter(connection -> connection.address().equals(busiest) && connection.mayLose());
    }

    private boolean closeOneOfBusiest() {
        Optional<ProtocolDetector> lost = ofBusiest().findAny();
        lost.ifPresent(ProtocolDetector::lose);
        return lost.isPresent();
    }
}
