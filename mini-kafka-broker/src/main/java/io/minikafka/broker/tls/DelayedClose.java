package io.minikafka.broker.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Gives a refused client a second to read the alert, and drops what it still sends. With TLS 1.3, it sends requests before it knows
 * of the refusal. A closed socket would answer them with a reset, which looks like a network failure. It is the first handler.
 *
 * <p>Threads: the channel's event loop.
 */
final class DelayedClose extends ChannelDuplexHandler {
    private static final int SECONDS = 1;

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object unread) {
        ReferenceCountUtil.release(unread);
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        Future<?> later = ctx.executor().schedule(() -> ctx.close(), SECONDS, TimeUnit.SECONDS);
        ctx.channel().closeFuture().addListener(closed -> {
            later.cancel(false);
            promise.trySuccess();
        });
    }
}
