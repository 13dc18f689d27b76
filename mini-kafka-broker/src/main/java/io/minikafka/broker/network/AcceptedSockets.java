package io.minikafka.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of a server, so that they can be ended while their event loops are blocked.
 *
 * <p>Threads: any; {@code channels} guards itself and {@code refuses}.
 */
final class AcceptedSockets {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptedSockets.class);

    private final Set<Channel> channels = new LinkedHashSet<>();
    private boolean refuses;

    /** While connections are refused, it is for the {@linkplain UnblockedLoops spare loop}.  */
    void add(Channel channel) {
        synchronized (channels) {
            if (refuses) {
                channel.attr(UnblockedLoops.SPARE).set(true);
            }
            channels.add(channel);
        }
    }

    void remove(Channel channel) {
        synchronized (channels) {
            channels.remove(channel);
        }
    }

    void refuse(boolean next) {
        List<Channel> open;
        synchronized (channels) {
            open = next && !refuses ? new ArrayList<>(channels) : List.of();
            refuses = next;
        }
        open.forEach(AcceptedSockets::hangUp);
    }

    /** The peer sees the end at once. The event loop closes the socket when it runs again. */
    private static void hangUp(Channel channel) {
        try {
            if (channel instanceof UnixChannel unix && unix.fd() instanceof Socket socket) {
                socket.shutdown(false, true);
            } else if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe nio
                    && nio.ch() instanceof SocketChannel socket) {
                socket.shutdownOutput();
            }
        } catch (IOException e) {
            LOG.debug("{} has ended already: {}", channel, e.toString());
        }
        if (channel.isRegistered()) {
            channel.close();
        }
    }
}
