package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.replica.BrokerConnections;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/**
 * Creates the {@link Peers} of the features, and ends their requests to a broker that has been replaced. They are then repeated with the new
 * leaders at once, instead of after their timeouts.
 *
 * <p>Threads: any.
 */
final class PeerConnections {
    private final BrokerConnections connections;
    private final IntFunction<Optional<InetSocketAddress>> addresses;
    private final List<Peers> created = new CopyOnWriteArrayList<>();

    PeerConnections(BrokerConnections connections, IntFunction<Optional<InetSocketAddress>> addresses) {
        this.connections = connections;
        this.addresses = addresses;
    }

    /** For a purpose that lasts as long as the broker. */
    Peers create(EventLoop loop) {
        Peers peers = new Peers(connections, loop, addresses, address -> {});
        created.add(peers);
        return peers;
    }

    /** @param unreachable such a broker stays active if nobody else can lead one of its partitions */
    void metadataChanged(MetadataImage before, MetadataImage after, List<Integer> unreachable) {
        for (BrokerImage broker : before.brokers().values()) {
            int id = broker.id();
            if (isRunning(broker)
                    && (!isRunning(after.brokers().get(id))
                            || (unreachable.contains(id) && led(id, after) < led(id, before)))) {
                created.forEach(peers -> peers.disconnect(broker.address()));
            }
        }
    }

    private static boolean isRunning(BrokerImage broker) {
        return broker != null && broker.state() != BrokerImage.State.FENCED;
    }

    private static long led(int id, MetadataImage image) {
        return image.partitions().filter(partition -> partition.leader() == id).count();
    }
}
