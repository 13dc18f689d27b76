package io.minikafka.broker.request;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.network.AdvertisedAddress;
import io.minikafka.common.api.Metadata;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The addresses at which a client can reach the brokers.
 *
 * <p>Threads: any.
 */
public final class BrokerAddresses {
    private final int brokerId;
    private final AdvertisedAddress advertised;
    private final MetadataStore metadata;

    /** @param brokerId of this broker */
    public BrokerAddresses(int brokerId, AdvertisedAddress advertised, MetadataStore metadata) {
        this.brokerId = brokerId;
        this.advertised = advertised;
        this.metadata = metadata;
    }

    /** The id of this broker. */
    public int brokerId() {
        return brokerId;
    }

    public boolean isCluster() {
        return metadata.isCluster();
    }

    /** All brokers that are there now; without a cluster, this one. */
    public List<Metadata.Broker> all(Client client) {
        return metadata.isCluster() ? select(broker -> !isFenced(broker), client) : List.of(own(client));
    }

    /** The brokers of the cluster that are not there now. */
    public List<Metadata.Broker> fenced(Client client) {
        return select(BrokerAddresses::isFenced, client);
    }

    private List<Metadata.Broker> select(Predicate<BrokerImage> selected, Client client) {
        return metadata.brokers().values().stream()
                .filter(selected)
                .map(broker -> address(broker, client))
                .toList();
    }

    private static boolean isFenced(BrokerImage broker) {
        return broker.state() == BrokerImage.State.FENCED;
    }

    /** Empty if the broker is not there now. */
    Optional<Metadata.Broker> of(int id, Client client) {
        return id == brokerId
                ? Optional.of(own(client))
                : Optional.ofNullable(metadata.brokers().get(id))
                        .filter(broker -> !isFenced(broker))
                        .map(broker -> address(broker, client));
    }

    /** This broker. */
    public Metadata.Broker own(Client client) {
        InetSocketAddress address = advertised.reachedAt(client.localAddress());
        BrokerImage registered = metadata.brokers().get(brokerId);
        return new Metadata.Broker(
                brokerId, address.getHostString(), address.getPort(), registered == null ? "" : registered.rack());
    }

    /** A client that reaches this broker at another address than it has registered reaches those on the same host there, too. */
    private Metadata.Broker address(BrokerImage broker, Client client) {
        Metadata.Broker own = own(client);
        if (broker.id() == brokerId) {
            return own;
        }
        BrokerImage registered = metadata.brokers().get(brokerId);
        boolean sameHost = registered != null && registered.host().equals(broker.host());
        return new Metadata.Broker(broker.id(), sameHost ? own.host : broker.host(), broker.port(), broker.rack());
    }
}
