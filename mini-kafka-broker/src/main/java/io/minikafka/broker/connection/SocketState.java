package io.minikafka.broker.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;

/**
 * What the operating system knows of a peer, whatever the broker has not read yet. Only epoll tells; with others, the peer always seems
 * to be there.
 */
public final class SocketState {
    private static final int CLOSED = 7; // in Linux
    private static final int CLOSED_BY_PEER = 8;

    private SocketState() {}

    public static boolean isReset(Channel channel) {
        return of(channel) == CLOSED;
    }

    /** Whether the peer has hung up behind what it has sent. */
    public static boolean hasHungUp(Channel channel) {
        int state = of(channel);
        return state == CLOSED || state == CLOSED_BY_PEER;
    }

    /** Closes the connection now, also with TLS, and lets the operating system drop what the peer has not read. On its event loop. */
    static void reset(Channel channel) {
        if (channel instanceof SocketChannel socket && channel.isOpen()) {
            socket.config().setSoLinger(0);
        }
        channel.unsafe().close(channel.voidPromise());
    }

    private static int of(Channel channel) {
        try {
            return channel instanceof EpollSocketChannel socket
                    ? socket.tcpInfo().state()
                    : 0;
        } catch (ChannelException e) { // the broker has closed it
            return CLOSED;
        }
    }
}
