package io.minikafka.broker.cluster;

import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ServedConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;

/** Passes what a voter sends on to the log. */
final class RelayedConnection extends ChannelInboundHandlerAdapter implements ServedConnection {
    private final Channel voter;
    private final Peer peer;
    private final ChannelFuture connected;
    private final Channel log;

    /** @param connected the connection to the log, which may still be under way */
    RelayedConnection(Channel voter, Peer peer, ChannelFuture connected) {
        this.voter = voter;
        this.peer = peer;
        this.connected = connected;
        this.log = connected.channel();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        peer.received(bytes.readableBytes());
        if (connected.isDone()) {
            log.write(bytes);
        } else { // the first bytes, by which the protocol was detected
            connected.addListener(done -> log.writeAndFlush(bytes));
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        log.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        log.config().setAutoRead(voter.isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        connected.addListener(done -> closeWhenWritten(log)); // after the first bytes
    }

    static void closeWhenWritten(Channel channel) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** The voter opens a new connection when it needs one. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent) {
            ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable thrown) {
        ctx.close();
    }

    @Override
    public void drain() {
        voter.close();
    }

    @Override
    public Future<Void> ended() {
        return voter.closeFuture();
    }
}
