package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.DescribeLag;
import io.minikafka.common.client.ClientThread;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeersTest {
    /** The request's timeout does not help, because it ends with the event loop. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnansweredRequestFailsWhenTheEventLoopEnds(boolean asksFirst) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ClientThread thread = new ClientThread("cluster")) {
            InetSocketAddress address = new InetSocketAddress(silent.getInetAddress(), silent.getLocalPort());
            Peers peers = TestPeers.on(thread, Optional.of(address));

            CompletableFuture<?> answer = thread.loop()
                    .submit(() -> asksFirst ? askAndStop(peers, thread) : stopAndAsk(peers, thread))
                    .get();

            assertThat(answer)
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withMessageContaining("NETWORK_EXCEPTION");
        }
    }

    private static CompletableFuture<?> askAndStop(Peers peers, ClientThread thread) {
        CompletableFuture<?> answer = peers.ask(2, new DescribeLag.Request(List.of()), Duration.ofMinutes(1));
        thread.loop().execute(thread::close);
        return answer;
    }

    private static CompletableFuture<?> stopAndAsk(Peers peers, ClientThread thread) {
        thread.close();
        return peers.ask(2, new DescribeLag.Request(List.of()), Duration.ofMinutes(1));
    }
}
