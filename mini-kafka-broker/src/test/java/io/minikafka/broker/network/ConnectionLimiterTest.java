package io.minikafka.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.storage.FileSystem;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConnectionLimiterTest {
    private static final NetworkConfig CONFIG = new NetworkConfig(1, 1 << 20, 1 << 20, 3, 100, Duration.ofMinutes(1));

    private final MemoryBudget memory = new MemoryBudget(1 << 20);
    private final OpenConnections open = new OpenConnections(InstantSource.system(), memory);
    private final Map<Channel, ProtocolDetector> connections = new LinkedHashMap<>();
    private final ConnectionLimiter limiter =
            new ConnectionLimiter(CONFIG, FileSystem.local().openFiles(), open, connections);

    private static final class From extends EmbeddedChannel {
        private final String host;

        From(String host) {
            this.host = host;
        }

        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(host, 1);
        }
    }

    /** Returns whether it got a permit. */
    private boolean connect(String host) {
        Channel channel = new From(host);
        boolean isTaken = limiter.tryAcquire(channel);
        if (isTaken) {
            Peer peer = TestPeer.of(channel);
            ConnectionMemory ofPeer = new ConnectionMemory(channel, peer, memory);
            connections.put(channel, new ProtocolDetector(channel, peer, ofPeer, null, Optional.empty(), null));
        }
        return isTaken;
    }

    private List<Channel> closed() {
        connections.keySet().forEach(channel -> ((EmbeddedChannel) channel).runPendingTasks());
        return connections.keySet().stream()
                .filter(channel -> !channel.isOpen())
                .toList();
    }

    @Test
    void eachNewConnectionReplacesAnotherOneOfTheAddressThatHasTheMost() {
        assertThat(Stream.of("10.0.0.1", "10.0.0.1", "10.0.0.1")).allMatch(this::connect);

        assertThat(connect("10.0.0.2")).isTrue();
        assertThat(connect("10.0.0.3")).isTrue(); // before the first one is closed
        assertThat(connect("10.0.0.1")).isFalse();

        assertThat(closed())
                .hasSize(2)
                .isSubsetOf(List.copyOf(connections.keySet()).subList(0, 3));
    }

    /** Each of its addresses has only one connection. */
    @Test
    void aWholeIpv6NetworkCannotKeepOthersOut() {
        assertThat(Stream.of("2001:db8::1", "2001:db8::2", "2001:db8::3")).allMatch(this::connect);

        assertThat(connect("2001:db8::4")).isFalse();
        assertThat(connect("2001:db8:0:1::1")).isTrue();

        assertThat(closed()).hasSize(1);
    }

    @Test
    void aConnectionThatHasEndedReleasesItsPermit() {
        assertThat(Stream.of("10.0.0.1", "10.0.0.1", "10.0.0.1")).allMatch(this::connect);
        assertThat(connect("10.0.0.1")).isFalse();

        limiter.release(connections.keySet().iterator().next());

        assertThat(connect("10.0.0.1")).isTrue();
        assertThat(closed()).isEmpty();
    }
}
