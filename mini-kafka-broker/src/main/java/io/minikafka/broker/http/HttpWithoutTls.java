package io.minikafka.broker.http;

import io.minikafka.broker.connection.BriefConnection;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Linger;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;

/** Sends browsers to the same address with https. */
public final class HttpWithoutTls implements ProtocolService {
    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        channel.pipeline().addLast(new HttpServerCodec()).addLast(new Redirect());
        return BriefConnection.open(channel);
    }

    private static final class Redirect extends SimpleChannelInboundHandler<HttpObject> {
        private boolean answered;

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
            if (answered || !(part instanceof HttpRequest request)) {
                return;
            }
            answered = true;
            DefaultFullHttpResponse answer = cameByHttps(request) ? refusalOfProxy() : redirect(request);
            answer.headers()
                    .set(HttpHeaderNames.CONTENT_LENGTH, answer.content().readableBytes())
                    .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            ctx.writeAndFlush(answer).addListener(written -> Linger.close(ctx.channel()));
        }

        /** Whether a proxy has ended TLS, so that a redirect would lead here again. Browsers never speak HTTP/1.0 themselves. */
        private static boolean cameByHttps(HttpRequest request) {
            return request.headers().containsValue("X-Forwarded-Proto", "https", true)
                    || request.headers().get("Forwarded", "").contains("proto=https")
                    || (request.protocolVersion().equals(HttpVersion.HTTP_1_0)
                            && request.headers().contains("Sec-Fetch-Mode"));
        }

        private static DefaultFullHttpResponse refusalOfProxy() {
            String text =
                    "This port requires TLS, but the proxy has connected without it. Change the proxy's upstream address from http:// to https://.\n";
            var answer = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1,
                    HttpResponseStatus.BAD_REQUEST,
                    Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
            answer.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.TEXT_PLAIN);
            return answer;
        }

        private static DefaultFullHttpResponse redirect(HttpRequest request) {
            String host = request.headers().get(HttpHeaderNames.HOST, "");
            if (!request.decoderResult().isSuccess()
                    || host.isEmpty()
                    || !request.uri().startsWith("/")) {
                return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.BAD_REQUEST);
            }
            var answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.PERMANENT_REDIRECT);
            answer.headers().set(HttpHeaderNames.LOCATION, "https://" + host + request.uri());
            return answer;
        }
    }
}
