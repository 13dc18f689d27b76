package io.minikafka.broker.http;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.security.LoginPolicy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Serves one route on an embedded channel. */
public final class TestRoute {
    public static final HttpConfig CONFIG =
            new HttpConfig(1 << 14, 1 << 20, Duration.ofSeconds(30), 1, Duration.ofSeconds(15), List.of());

    private TestRoute() {}

    /** Sends a GET of {@code target} to a connection that has {@code handler} at {@code pattern}. */
    public static void get(EmbeddedChannel channel, String pattern, RouteHandler handler, String target) {
        Peer peer = TestPeer.of(channel);
        Router router = router(
                List.of(Route.get(pattern, Route.Senders.ANYONE, handler)),
                new SameOrigin(CONFIG.allowedHosts()),
                Optional.empty());
        ConnectionMemory memory = new ConnectionMemory(channel, peer, new MemoryBudget(-1));
        HttpConnection connection = new HttpConnection(channel, peer, memory, router, CONFIG, InstantSource.system());
        channel.pipeline().addLast(connection.deadline(), new HttpServerCodec(), connection);
        channel.writeInbound(Unpooled.copiedBuffer("GET " + target + " HTTP/1.1\r\n\r\n", StandardCharsets.US_ASCII));
    }

    /** What comes back for one request to {@code handler}. Closes the channel. */
    public static String responseOf(EmbeddedChannel channel, RouteHandler handler) {
        get(channel, "/it", handler, "/it");
        channel.runPendingTasks();
        StringBuilder response = new StringBuilder();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            response.append(part.toString(StandardCharsets.UTF_8));
            part.release();
        }
        channel.finishAndReleaseAll();
        return response.toString();
    }

    /** Gives the call a sender whose login is no longer valid. */
    public static void expireLogin(HttpCall call) {
        call.endLogin(new Sender(LoginPolicy.OPEN.anonymous(""), false, OptionalLong.empty(), () -> false));
    }

    /** A router without the REST APIs of features. */
    static Router router(List<Route> routes, SameOrigin sameOrigin, Optional<HttpLogins> logins) {
        return new Router(routes, List.of(), null, sameOrigin, logins);
    }
}
