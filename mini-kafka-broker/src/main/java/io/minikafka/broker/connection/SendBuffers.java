package io.minikafka.broker.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollSocketChannel;
import java.util.function.IntSupplier;

/**
 * Backpressure: write watermarks in inverse proportion to the number of connections.
 *
 * <p>Some responses wait for a client without counting in the {@link MemoryBudget}: 64 KiB in Netty, and up to 4 MiB in the socket.
 * With thousands of clients that do not read, that would be more than the broker has, and more than Linux allows for all sockets of the
 * machine. Linux then drops packets of everybody. So the more connections there are, the less a new one gets. It gets more again when
 * others have left.
 *
 * <p>Threads: the channel's event loop.
 */
public final class SendBuffers extends ChannelInboundHandlerAdapter {
    /** So many connections keep the defaults, which are the fastest. */
    private static final int FEW = 32;

    private static final int MAX_BYTES = WriteBufferWaterMark.DEFAULT.high();

    /** The socket takes so many times as much. Bytes that are on their way do not count, so a distant client is not slowed down. */
    private static final int IN_SOCKET = 8;

    private static final int DEFAULT_OF_SOCKET = 0;

    private final Peer peer;
    private final IntSupplier connections;

    private SendBuffers(Peer peer, IntSupplier connections) {
        this.peer = peer;
        this.connections = connections;
    }

    /** Limits a new connection if there are many. */
    public static void limit(Channel channel, Peer peer, IntSupplier connections) {
        int bytes = bytesAmong(connections.getAsInt());
        if (bytes < MAX_BYTES) {
            set(channel, bytes);
            channel.pipeline().addLast(new SendBuffers(peer, connections));
        }
    }

    private static int bytesAmong(int connections) {
        return Math.max(ConnectionMemory.MAX_UNCOUNTED_BYTES, MAX_BYTES * FEW / Math.max(FEW, connections));
    }

    private static void set(Channel channel, int bytes) {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(bytes / 2, bytes));
        if (channel instanceof EpollSocketChannel socket && socket.isOpen()) {
            socket.config().setTcpNotSentLowAt(bytes < MAX_BYTES ? (long) IN_SOCKET * bytes : DEFAULT_OF_SOCKET);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        int bytes = peer.isBroker() ? MAX_BYTES : bytesAmong(connections.getAsInt());
        if (bytes >= Math.min(MAX_BYTES, 2 * ctx.channel().config().getWriteBufferHighWaterMark())) {
            set(ctx.channel(), bytes);
        }
        ctx.fireChannelReadComplete();
        if (bytes == MAX_BYTES && !ctx.isRemoved()) {
            ctx.pipeline().remove(this);
        }
    }

    /** The part of {@code bytes} that this connection gets: all of them if there are few connections. */
    public static int share(Channel channel, int bytes) {
        return (int) ((long) bytes * channel.config().getWriteBufferHighWaterMark() / MAX_BYTES);
    }
}
