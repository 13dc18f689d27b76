package io.minikafka.broker.network;

import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Sends clients away from a broker that cannot know whether others have replaced it. A client whose connection ends asks another broker for
 * the leaders. If the others are down, it comes back and is served for a while, so it can still read.
 *
 * <p>Threads: one at a time.
 */
public final class ClientRelease {
    private static final long STAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** For the responses that are under way. A request that waits for replicas would keep the connection open. */
    private static final long DRAIN_SECONDS = 2;

    private final Map<Channel, ProtocolDetector> connections;
    private final Map<Channel, Long> dueNanos = new HashMap<>();
    private boolean isReleasing;

    ClientRelease(Map<Channel, ProtocolDetector> connections) {
        this.connections = connections;
    }

    /** To be called regularly. The first round that releases ends all connections of clients, and later ones those of a certain age. */
    public void round(boolean releases) {
        long nowNanos = System.nanoTime();
        long stayNanos = isReleasing ? STAY_NANOS : 0;
        isReleasing = releases;
        dueNanos.keySet().removeIf(channel -> !releases || !channel.isOpen());
        if (releases) {
            connections.forEach((channel, connection) -> {
                if (nowNanos - dueNanos.computeIfAbsent(channel, added -> nowNanos + stayNanos) >= 0
                        && connection.isOfClient()) {
                    dueNanos.put(channel, nowNanos + STAY_NANOS);
                    release(channel, connection);
                }
            });
        }
    }

    private static void release(Channel channel, ProtocolDetector connection) {
        if (!channel.eventLoop().isShuttingDown()) {
            channel.eventLoop().execute(connection::drain);
            channel.eventLoop().schedule(() -> channel.close(), DRAIN_SECONDS, TimeUnit.SECONDS);
        }
    }
}
