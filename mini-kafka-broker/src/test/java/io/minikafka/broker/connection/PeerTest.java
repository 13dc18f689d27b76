package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.stats.ConnectionStats;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerTest {
    /** Addresses that count only on one link come with the number of the network interface. */
    @Test
    void aHostIsNamedAsInAcls() throws UnknownHostException {
        byte[] address = InetAddress.getByName("fe80::1").getAddress();
        InetSocketAddress client = new InetSocketAddress(Inet6Address.getByAddress(null, address, 2), 1234);

        Peer peer = new Peer(
                1,
                client,
                0,
                new ConnectionStats(),
                TestPeer.listener(LoginPolicy.OPEN),
                new ClosingLog(System::nanoTime));

        assertThat(peer.initialAccess().host()).isEqualTo("fe80:0:0:0:0:0:0:1");
    }

    /** Brokers ask for many clients, so that no quota and no turn counts for them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientThatCallsItselfABrokerIsOneOnlyInACluster(boolean inCluster) {
        Peer peer = new Peer(
                1,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1234),
                0,
                new ConnectionStats(),
                TestPeer.listener(new LoginPolicy(Authorizer.OFF, false, inCluster)),
                new ClosingLog(System::nanoTime));

        peer.named(ClientName.of(Optional.of(ClientName.BROKER), Optional.empty()));

        assertThat(peer.isBroker()).isEqualTo(inCluster);
        assertThat(peer.isTrusted()).isEqualTo(inCluster);
    }
}
