package io.minikafka.broker.cluster;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Passes what the log answers on to the voter. */
final class RelayedAnswers extends ChannelInboundHandlerAdapter {
    private final Channel voter;
    private final Peer peer;
    private final ConnectionMemory memory;

    RelayedAnswers(Channel voter, Peer peer, ConnectionMemory memory) {
        this.voter = voter;
        this.peer = peer;
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        peer.sent(bytes.readableBytes());
        voter.write(bytes);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        voter.flush();
    }

    /** The log takes the voter's bytes, or not for now. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        memory.read(ctx.channel().isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        RelayedConnection.closeWhenWritten(voter);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable thrown) {
        ctx.close();
    }
}
