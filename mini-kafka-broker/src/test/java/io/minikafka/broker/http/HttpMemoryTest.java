package io.minikafka.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Others have used up the memory for requests. */
final class HttpMemoryTest {
    private static final int KB = 1 << 10;
    private static final HttpConfig CONFIG =
            new HttpConfig(16 * KB, 1 << 20, Duration.ofSeconds(30), 1, Duration.ofSeconds(15), List.of());

    private final MemoryBudget budget = new MemoryBudget(1 << 20); // 256 KB for short requests, and a reserve
    private final EmbeddedChannel channel = TestShares.channel();
    private final EmbeddedChannel other = TestShares.channel();
    private final StringBuilder sent = new StringBuilder();

    @Test
    void aRequestThatHadToWaitForItsTurnIsRefusedAsAnyOther() {
        new ConnectionMemory(other, TestPeer.of(other), budget).takeForRead(256 * KB);
        useTheLoop();
        openConnection();

        channel.writeInbound(Unpooled.copiedBuffer(
                "POST /it HTTP/1.1\r\nContent-Length: 6000\r\n\r\n" + "x".repeat(6000), StandardCharsets.US_ASCII));
        channel.runPendingTasks();

        assertThat(sent.toString()).startsWith("HTTP/1.1 503 ").contains("the memory for short requests is used up");
        channel.finishAndReleaseAll();
    }

    private void openConnection() {
        Peer peer = TestPeer.of(channel);
        Router router = TestRoute.router(
                List.of(Route.post("/it", Route.Senders.ANYONE, call -> {})),
                new SameOrigin(CONFIG.allowedHosts()),
                Optional.empty());
        ConnectionMemory memory = new ConnectionMemory(channel, peer, budget);
        HttpConnection connection = new HttpConnection(channel, peer, memory, router, CONFIG, InstantSource.system());
        channel.pipeline()
                .addLast(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                        ByteBuf bytes = (ByteBuf) message;
                        sent.append(bytes.toString(StandardCharsets.US_ASCII));
                        bytes.release();
                    }
                })
                .addLast(connection.deadline(), connection.bytes(), new HttpServerCodec(), connection);
    }

    /** For so long that busy clients have to wait. */
    private void useTheLoop() {
        AtomicLong nanos = new AtomicLong();
        TestShares.of(other, nanos::get).run(() -> nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(6)));
    }
}
