package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.replica.BrokerConnections;
import io.minikafka.common.client.ClientThread;
import java.net.InetSocketAddress;
import java.util.Optional;

/** {@link Peers} without TLS and logins. */
final class TestPeers {
    private TestPeers() {}

    /** @param address of all other brokers; empty if the metadata has none */
    static Peers on(ClientThread thread, Optional<InetSocketAddress> address) {
        return new Peers(new BrokerConnections(Optional.empty()), thread.loop(), id -> address, closed -> {});
    }
}
