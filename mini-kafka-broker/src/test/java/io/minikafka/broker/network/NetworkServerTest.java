package io.minikafka.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class NetworkServerTest {
    /** A lack of memory closes it for good. */
    @Test
    void thePortCanBeOpenedAgain() throws IOException {
        NetworkConfig config = new NetworkConfig(1, 1 << 20, 1 << 20, 10, 10, Duration.ofMinutes(1));
        ProtocolService closing = (channel, peer, memory) -> {
            channel.close();
            return new ProtocolDetector(channel, peer, memory, null, Optional.empty(), null);
        };
        try (NetworkServer server = new NetworkServer(
                config,
                FileSystem.local().openFiles(),
                NetworkServer.newLoops(config),
                new OpenConnections(InstantSource.system(), new MemoryBudget(1 << 20)))) {
            server.listen("127.0.0.1", 0, TestListener.of(new Protocols(closing, closing, closing, Optional.empty())));
            InetSocketAddress again = server.listen(
                    "127.0.0.1", 0, TestListener.of(new Protocols(closing, closing, closing, Optional.empty())));

            try (Socket client = new Socket(again.getAddress(), again.getPort())) {
                client.getOutputStream().write(new byte[8]);
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }
}
