package io.minikafka.broker.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;

/** A connection that only gets the reason why it is not served. */
public record BriefConnection(Channel channel) implements ServedConnection {
    /** Ends the pipeline with a handler that closes the connection at any failure. */
    public static BriefConnection open(Channel channel) {
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                ctx.close();
            }
        });
        return new BriefConnection(channel);
    }

    @Override
    public void drain() {
        channel.close();
    }

    @Override
    public Future<Void> ended() {
        return channel.closeFuture();
    }
}
