package io.minikafka.broker.http.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.http.HttpConnection;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.http.Router;
import io.minikafka.broker.http.SameOrigin;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.stats.RequestStats;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StreamRouteTest {
    private static final HttpConfig CONFIG =
            new HttpConfig(1 << 14, 1 << 20, Duration.ofSeconds(30), 1, Duration.ofSeconds(15), List.of());

    /** A search by time may have to decompress a gigabyte. */
    @ParameterizedTest
    @ValueSource(strings = {"from=2026-01-31T12:00:00Z", "from=earliest&until=2026-01-31T12:00:00Z"})
    void anOffsetByTimeIsNotSearchedOnTheEventLoop(String range) {
        List<Runnable> worker = new ArrayList<>();
        Dispatcher dispatcher = new Dispatcher(
                new RequestStats(System::nanoTime),
                new Offload(worker::add, worker::add),
                new WaitingRequests(Long.MAX_VALUE));
        StreamRoute route = new StreamRoute(dispatcher, null, CONFIG, System::nanoTime);
        EmbeddedChannel channel = TestShares.channel();
        Peer peer = TestPeer.of(channel);
        ConnectionMemory memory = new ConnectionMemory(channel, peer, new MemoryBudget(-1));
        Router router = new Router(
                List.of(Route.get("/topics/{topic}/stream", Route.Senders.ANYONE, route)),
                new SameOrigin(CONFIG.allowedHosts()),
                Optional.empty());
        HttpConnection connection = new HttpConnection(channel, peer, memory, router, CONFIG, InstantSource.system());
        channel.pipeline().addLast(connection.deadline(), new HttpServerCodec(), connection);

        channel.writeInbound(Unpooled.copiedBuffer(
                "GET /topics/orders/stream?" + range + " HTTP/1.1\r\n\r\n", StandardCharsets.US_ASCII));

        assertThat(worker).hasSize(1);
        assertThat(channel.outboundMessages()).isEmpty();
        channel.finishAndReleaseAll();
    }
}
