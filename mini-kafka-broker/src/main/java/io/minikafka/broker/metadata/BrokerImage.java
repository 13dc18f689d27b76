package io.minikafka.broker.metadata;

import io.minikafka.common.api.Endpoint;
import io.minikafka.common.api.NodeRole;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A broker of the cluster.
 *
 * @param folderId identifies the data folder: a broker with a new disk has another one
 * @param epoch the version of the metadata in which this start of the broker was registered
 * @param host with {@code port}: where the other brokers reach it
 * @param rack where it is, so that consumers nearby can read from it; empty if it does not say
 * @param format see {@link MetadataFormat}
 * @param leaving whether its replicas move away, because an administrator removes it. It may be dead.
 * @param endpoints where clients reach it, one for each listener; none if that is {@code host} and {@code port}
 */
public record BrokerImage(
        int id,
        String folderId,
        long epoch,
        String host,
        int port,
        String rack,
        int format,
        State state,
        boolean leaving,
        List<Endpoint> endpoints,
        NodeRole role) {
    /** A broker of this version with one address for brokers and clients, which does not say where it is. */
    public BrokerImage(int id, String folderId, long epoch, String host, int port, State state, boolean leaving) {
        this(id, folderId, epoch, host, port, "", MetadataFormat.NEWEST, state, leaving, List.of(), NodeRole.COMBINED);
    }

    public enum State {
        /** Leads nothing and is in no ISR. */
        FENCED,
        ACTIVE,
        /** Stops soon: its leaderships move away. */
        STOPPING
    }

    /** The ids of the nodes to which {@code wanted} applies, in their order. */
    public static List<Integer> idsOf(Collection<BrokerImage> nodes, Predicate<BrokerImage> wanted) {
        return nodes.stream().filter(wanted).map(BrokerImage::id).toList();
    }

    /** Not resolved, because a name may move. */
    public InetSocketAddress address() {
        return InetSocketAddress.createUnresolved(host, port);
    }

    /**
     * Where the clients of a listener reach it; empty if it has no such listener. A listener without a name matches any, so that
     * the brokers of a cluster can get named listeners one after the other.
     */
    public Optional<Endpoint> endpoint(String listener) {
        if (endpoints.isEmpty()) {
            return Optional.of(new Endpoint("", host, port));
        }
        return endpoints.stream()
                .filter(own -> own.listener.equals(listener) || own.listener.isEmpty() || listener.isEmpty())
                .findFirst();
    }

    public BrokerImage with(State newState) {
        return new BrokerImage(id, folderId, epoch, host, port, rack, format, newState, leaving, endpoints, role);
    }

    public BrokerImage withEpoch(long newEpoch) {
        return new BrokerImage(id, folderId, newEpoch, host, port, rack, format, state, leaving, endpoints, role);
    }

    public BrokerImage leave() {
        return new BrokerImage(id, folderId, epoch, host, port, rack, format, state, true, endpoints, role);
    }
}
