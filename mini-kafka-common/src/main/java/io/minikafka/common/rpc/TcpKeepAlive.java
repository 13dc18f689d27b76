package io.minikafka.common.rpc;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Has the operating system check a connection while nothing is sent, also during a long poll. The probes keep the connection in the
 * tables of firewalls. The peer's operating system answers them, so a busy or paused peer keeps its connections, and they do not count as
 * activity for {@code connections.max.idle.ms}. Where Java cannot set the times, those of the system apply.
 */
public final class TcpKeepAlive {
    /** For connections that we open: a dead one ends after 8 s. */
    public static final TcpKeepAlive OUTGOING = new TcpKeepAlive(3, 1, 5);

    /** For connections that a broker accepts, of which there may be thousands: a dead one ends after a minute. */
    public static final TcpKeepAlive ACCEPTED = new TcpKeepAlive(30, 5, 6);

    public final int idleSeconds;
    public final int intervalSeconds;
    public final int probes;

    private interface Setter {
        <T> void set(SocketOption<T> option, T value) throws IOException;
    }

    private TcpKeepAlive(int idleSeconds, int intervalSeconds, int probes) {
        this.idleSeconds = idleSeconds;
        this.intervalSeconds = intervalSeconds;
        this.probes = probes;
    }

    /** Does nothing unless the channel has one of Java's sockets. */
    public void enable(Channel channel) {
        if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe) {
            NetworkChannel socket = (NetworkChannel) ((AbstractNioChannel.NioUnsafe) channel.unsafe()).ch();
            enable(socket.supportedOptions(), socket::setOption);
        }
    }

    /** It has a name of its own, so that a caller needs no Netty to compile. */
    public void enableOnSocket(Socket socket) {
        enable(socket.supportedOptions(), socket::setOption);
    }

    /** Finds the options by their names, because an application's Java may lack the module {@code jdk.net}, which declares them. */
    @SuppressWarnings("unchecked") // these three options are integers
    private void enable(Set<SocketOption<?>> supported, Setter socket) {
        Map<String, Integer> values =
                Map.of("TCP_KEEPIDLE", idleSeconds, "TCP_KEEPINTERVAL", intervalSeconds, "TCP_KEEPCOUNT", probes);
        try {
            socket.set(StandardSocketOptions.SO_KEEPALIVE, true);
            for (SocketOption<?> option : supported) {
                if (values.containsKey(option.name())) {
                    socket.set((SocketOption<Integer>) option, values.get(option.name()));
                }
            }
        } catch (IOException e) { // the socket is closed already, which its user will notice
            LoggerFactory.getLogger(TcpKeepAlive.class).debug("TCP keepalive cannot be set: {}", e.toString());
        }
    }
}
