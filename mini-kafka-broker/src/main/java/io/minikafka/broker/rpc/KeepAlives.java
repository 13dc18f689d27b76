package io.minikafka.broker.rpc;

import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Sends {@code keepAlive} in each second in which a client waits and gets nothing else, so that it can tell a slow request from a dead
 * connection. The client cannot ask for that with a ping, which would wait behind the slow request. A connection without requests has
 * no timer and gets nothing, so {@code connections.max.idle.ms} still ends it.
 *
 * <p>Threads: the channel's event loop.
 */
final class KeepAlives extends ChannelInboundHandlerAdapter {
    private static final Json.Writer NOTIFICATION = RpcRequest.notification(Connection.KEEP_ALIVE, JsonObject.EMPTY);

    private final Channel channel;
    private final BooleanSupplier hasRequests;
    private Future<?> timer; // null while the client waits for nothing
    private boolean read; // in this period
    private boolean answered; // in this period

    KeepAlives(Channel channel, BooleanSupplier hasRequests) {
        this.channel = channel;
        this.hasRequests = hasRequests;
    }

    /** The first notification tells the client that it can rely on the others. */
    void start() {
        channel.pipeline().addFirst(this);
        send();
        answered = true;
        schedule();
    }

    void answered() {
        answered = true;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        read = true;
        schedule();
        ctx.fireChannelReadComplete();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) { // which happens at the channel's end
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void schedule() {
        if (timer == null && channel.isActive()) {
            timer = channel.eventLoop().schedule(this::endPeriod, Connection.KEEP_ALIVE_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** A client also waits while its request is still arriving, or while backpressure keeps the broker from reading it. */
    private void endPeriod() {
        timer = null;
        boolean waits = read || hasRequests.getAsBoolean() || !channel.config().isAutoRead();
        if (waits && !answered && channel.isWritable()) {
            send();
        }
        read = false;
        answered = false;
        if (waits) {
            schedule();
        }
    }

    private void send() {
        channel.writeAndFlush(Frame.write(channel.alloc(), NOTIFICATION, 0, Integer.MAX_VALUE), channel.voidPromise());
    }
}
