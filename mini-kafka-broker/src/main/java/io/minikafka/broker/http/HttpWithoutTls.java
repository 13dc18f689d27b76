package io.minikafka.broker.http;

import io.minikafka.broker.connection.BriefConnection;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Linger;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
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

/** Sends browsers to the same address with https. */
public final class HttpWithoutTls implements ProtocolService {
    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        channel.pipeline().addLast(new HttpServerCodec()).addLast(new Redirect());
        return new BriefConnection(channel);
    }

    private static final class Redirect extends SimpleChannelInboundHandler<HttpObject> {
        private boolean answered;

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
            if (answered || !(part instanceof HttpRequest request)) {
                return;
            }
            answered = true;
            String host = request.headers().get(HttpHeaderNames.HOST, "");
            boolean canFollow = part.decoderResult().isSuccess()
                    && !host.isEmpty()
                    && request.uri().startsWith("/");
            DefaultFullHttpResponse answer = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1,
                    canFollow ? HttpResponseStatus.PERMANENT_REDIRECT : HttpResponseStatus.BAD_REQUEST);
            if (canFollow) {
                answer.headers().set(HttpHeaderNames.LOCATION, "https://" + host + request.uri());
            }
            answer.headers()
                    .set(HttpHeaderNames.CONTENT_LENGTH, 0)
                    .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            ctx.writeAndFlush(answer).addListener(written -> Linger.close(ctx.channel()));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
