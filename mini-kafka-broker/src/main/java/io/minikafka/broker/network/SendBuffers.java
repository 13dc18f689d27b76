package io.minikafka.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollSocketChannel;

/**
 * Limits the answers that wait for a client without counting in the {@link MemoryBudget}: 64 KiB in Netty, and up to 4 MiB in the socket.
 * With thousands of clients that do not read, that would be more than the broker has, and more than Linux allows for all sockets of the
 * machine. Linux then drops packets of everybody. So the more connections there are, the less a new one gets.
 */
public final class SendBuffers {
    /** So many connections keep the defaults, which are the fastest. */
    private static final int FEW = 32;

    private static final int MAX_BYTES = WriteBufferWaterMark.DEFAULT.high();

    /** The socket takes so many times as much. Bytes that are on their way do not count, so a distant client is not slowed down. */
    private static final int IN_SOCKET = 8;

    private SendBuffers() {}

    /** @param connections how many there are with this new one */
    static void limit(Channel channel, int connections) {
        if (connections > FEW) {
            int bytes = Math.max(ConnectionMemory.MAX_UNCOUNTED_BYTES, MAX_BYTES * FEW / connections);
            channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(bytes / 2, bytes));
            if (channel instanceof EpollSocketChannel socket) {
                socket.config().setTcpNotSentLowAt((long) IN_SOCKET * bytes);
            }
        }
    }

    /** The part of {@code bytes} that this connection gets: all of them if it was one of the first. */
    public static int share(Channel channel, int bytes) {
        return (int) ((long) bytes * channel.config().getWriteBufferHighWaterMark() / MAX_BYTES);
    }
}
