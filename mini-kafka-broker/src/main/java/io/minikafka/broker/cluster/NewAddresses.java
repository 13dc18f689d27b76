package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses at which brokers wait to be registered. Only a controller can write them into the metadata, and the voters need
 * them to elect one. An address counts until the metadata has another registration of its broker.
 *
 * <p>Threads: any.
 */
final class NewAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(NewAddresses.class);

    /** A voter that starts may know only the beginning of its log. */
    private static final long UNKNOWN = -1;

    /** @param epoch of the broker in the metadata when it told the address */
    private record Told(InetSocketAddress address, long epoch) {}

    private final Supplier<MetadataImage> image;
    private final Map<Integer, Told> told = new ConcurrentHashMap<>();

    NewAddresses(Supplier<MetadataImage> image) {
        this.image = image;
    }

    /** A broker with another folder is not the voter of this id, so it is ignored. */
    void add(int id, String folderId, InetSocketAddress address) {
        BrokerImage known = image.get().brokers().get(id);
        if (known != null && !known.folderId().equals(folderId)) {
            return;
        }
        Told next = new Told(address, epoch(id));
        if (!next.equals(told.put(id, next))
                && known != null
                && !known.address().equals(address)) {
            LOG.info("Broker {} is at {} now, and was at {}", id, Survey.text(address), Survey.text(known.address()));
        }
    }

    Optional<InetSocketAddress> of(int id) {
        return Optional.ofNullable(told.get(id))
                .filter(last -> last.epoch() == epoch(id))
                .map(Told::address);
    }

    private long epoch(int id) {
        BrokerImage known = image.get().brokers().get(id);
        return known == null ? UNKNOWN : known.epoch();
    }
}
