package io.minikafka.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.security.LoginPolicy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpLoginsTest {
    private static final HttpConfig CONFIG =
            new HttpConfig(1 << 14, 1 << 20, Duration.ofSeconds(30), 1, Duration.ofSeconds(15), List.of());

    private final EmbeddedChannel channel = TestShares.timeless(new EmbeddedChannel() {
        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress("192.0.2.1", 1234);
        }
    });

    @ParameterizedTest
    @ValueSource(strings = {"Accept: text/html", "Authorization: Bearer mk_token", "Cookie: a=b"})
    void fromOtherMachinesNobodyLogsInWithoutTls(String header) {
        Peer peer = TestPeer.of(channel, new LoginPolicy(Authorizer.OFF, true, false));
        Route route = Route.get(
                "/it",
                Route.Senders.ANYONE,
                call -> call.answer(HttpRefusal.notFound("").answer()));
        Router router = TestRoute.router(
                List.of(route), new SameOrigin(CONFIG.allowedHosts()), Optional.of(new HttpLogins(null)));
        ConnectionMemory memory = new ConnectionMemory(channel, peer, new MemoryBudget(-1));
        HttpConnection connection = new HttpConnection(channel, peer, memory, router, CONFIG, InstantSource.system());
        channel.pipeline().addLast(connection.deadline(), new HttpServerCodec(), connection);

        channel.writeInbound(
                Unpooled.copiedBuffer("GET /it HTTP/1.1\r\n" + header + "\r\n\r\n", StandardCharsets.US_ASCII));

        ByteBuf answer = channel.readOutbound();
        assertThat(answer.toString(StandardCharsets.UTF_8)).startsWith("HTTP/1.1 403 ");
        answer.release();
        channel.finishAndReleaseAll();
    }
}
