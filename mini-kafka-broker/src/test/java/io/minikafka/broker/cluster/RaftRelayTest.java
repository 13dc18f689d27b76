package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.network.NetworkServer;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.network.TestListener;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RaftRelayTest {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final AtomicReference<InetSocketAddress> target = new AtomicReference<>();
    private ServerSocket log;
    private NetworkServer server;
    private InetSocketAddress address;

    @BeforeEach
    void start() throws IOException {
        log = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        target.set((InetSocketAddress) log.getLocalSocketAddress());
        NetworkConfig config = new NetworkConfig(1, 1 << 20, 1 << 20, 10, 10, Duration.ofMinutes(1));
        ProtocolService none = (channel, peer, memory) -> {
            throw new AssertionError("not HTTP/2");
        };
        server = new NetworkServer(
                config,
                FileSystem.local().openFiles(),
                NetworkServer.newLoops(config),
                new OpenConnections(InstantSource.system(), new MemoryBudget(1 << 20)));
        address = server.listen(
                "127.0.0.1",
                0,
                TestListener.of(new Protocols(
                        none, none, none, Optional.of(new RaftRelay(() -> Optional.ofNullable(target.get()))))));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        log.close();
    }

    private Socket connect() throws IOException {
        Socket voter = new Socket(address.getAddress(), address.getPort());
        voter.getOutputStream().write(PREFACE);
        return voter;
    }

    @Test
    @Tag("slow")
    void bothSidesGetAllBytesAndAreReadNoFasterThanTheOtherSideReads() throws Exception {
        try (Socket voter = connect();
                Socket behind = log.accept()) {
            assertThat(behind.getInputStream().readNBytes(PREFACE.length)).isEqualTo(PREFACE);

            sendMore(voter, behind);
            sendMore(behind, voter);
        }
    }

    /** Sends more than all buffers on the way can hold, before the other side reads. */
    private static void sendMore(Socket from, Socket to) throws Exception {
        byte[] sent = new byte[64 << 20];
        new Random(1).nextBytes(sent);
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
            try {
                from.getOutputStream().write(sent);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });

        await().during(Duration.ofMillis(500)).until(() -> !sending.isDone());
        assertThat(Arrays.equals(to.getInputStream().readNBytes(sent.length), sent))
                .isTrue();
        sending.join();
    }

    @Test
    void eachSideEndsWithTheOther() throws Exception {
        try (Socket voter = connect()) {
            Socket behind = log.accept();
            behind.getInputStream().readNBytes(PREFACE.length);
            behind.close();
            assertThat(voter.getInputStream().read()).isEqualTo(-1);
        }
        Socket voter = connect();
        try (Socket behind = log.accept()) {
            voter.close();
            assertThat(behind.getInputStream().readAllBytes()).startsWith(PREFACE);
        }
    }

    @Test
    void aVoterThatComesBeforeTheLogIsTurnedAway() throws Exception {
        target.set(null);

        try (Socket voter = connect()) {
            assertThat(voter.getInputStream().read()).isEqualTo(-1);
        }
    }
}
