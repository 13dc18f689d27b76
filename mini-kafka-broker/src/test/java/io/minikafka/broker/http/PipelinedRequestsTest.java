package io.minikafka.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PipelinedRequestsTest {
    private static final HttpConfig CONFIG =
            new HttpConfig(1 << 14, 1 << 20, Duration.ofSeconds(30), 1, Duration.ofSeconds(15), List.of());

    private final EmbeddedChannel channel = TestShares.channel();
    private int flushes; // that have sent something

    /** Sending takes longer than all the rest of a short request. */
    @Test
    void theirResponsesLeaveTogether() {
        openConnection();

        channel.writeInbound(Unpooled.copiedBuffer("GET /it HTTP/1.1\r\n\r\n".repeat(10), StandardCharsets.US_ASCII));

        assertThat(channel.outboundMessages()).hasSizeGreaterThanOrEqualTo(10);
        assertThat(flushes).as("one for each turn").isLessThan(10);
        channel.finishAndReleaseAll();
    }

    private void openConnection() {
        Peer peer = TestPeer.of(channel);
        Router router = TestRoute.router(
                List.of(Route.get(
                        "/it", Route.Senders.ANYONE, call -> call.answer(HttpAnswer.empty(HttpResponseStatus.OK)))),
                new SameOrigin(CONFIG.allowedHosts()),
                Optional.empty());
        ConnectionMemory memory = new ConnectionMemory(channel, peer, new MemoryBudget(1 << 20));
        HttpConnection connection = new HttpConnection(channel, peer, memory, router, CONFIG, InstantSource.system());
        channel.pipeline()
                .addLast(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void flush(ChannelHandlerContext ctx) {
                        if (channel.unsafe().outboundBuffer().totalPendingWriteBytes() > 0) {
                            flushes++;
                        }
                        ctx.flush();
                    }
                })
                .addLast(connection.deadline(), connection.bytes(), new HttpServerCodec(), connection);
    }
}
