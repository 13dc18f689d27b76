package io.minikafka.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.rpc.Connection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ClientThreadTest {
    @Test
    void itsConnectionsCloseIfItIsClosedWhileATaskRuns() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ClientThread thread = new ClientThread("client")) {
            InetSocketAddress address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
            Connection connection = Connection.open(
                            thread.loop(), address, Duration.ofSeconds(10), 1, (method, params) -> {})
                    .get();
            try (Socket accepted = server.accept()) {
                accepted.setSoTimeout(10_000);

                thread.loop().execute(thread::close);

                assertThat(accepted.getInputStream().read()).isEqualTo(-1);
                assertThat(connection.isOpen()).isFalse();
            }
        }
    }
}
