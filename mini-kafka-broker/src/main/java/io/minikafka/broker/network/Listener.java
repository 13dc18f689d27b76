package io.minikafka.broker.network;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listening socket. Netty closes it for good when an Error, such as a lack of memory, hits while it accepts a
 * connection; {@link #ensureOpen} then binds again.
 *
 * <p>Threads: any; its monitor guards the fields and is held while binding.
 */
final class Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    /** Stands before the reason in the messages of Netty's native transports. */
    private static final String SYSTEM_CALL = "^\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ";

    private final ServerBootstrap bootstrap;
    private Channel channel; // null before open
    private InetSocketAddress address;
    private boolean closed;

    Listener(ServerBootstrap bootstrap) {
        this.bootstrap = bootstrap;
    }

    /** Binds, and returns the address with the port that it got. */
    synchronized InetSocketAddress open(String host, int port) throws IOException {
        bind(new InetSocketAddress(host, port), shown(host, port));
        address = (InetSocketAddress) channel.localAddress();
        return address;
    }

    /** Fails as {@link #open} would. It does not listen, since a script that waits for the port would go on too early. */
    static void requireFree(String host, int port) throws IOException {
        InetSocketAddress to = new InetSocketAddress(host, port);
        try (SocketChannel probe = SocketChannel.open()) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, true); // as a server socket has it
            probe.bind(to);
        } catch (UnresolvedAddressException e) {
            throw failure(to, shown(host, port), "unknown host", e);
        } catch (SocketException e) {
            throw failure(to, shown(host, port), e.getMessage(), e);
        }
    }

    private static String shown(String host, int port) {
        return NetUtil.toSocketAddressString(host, port);
    }

    private void bind(InetSocketAddress to, String shown) throws IOException {
        ChannelFuture bound = bootstrap.bind(to).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            Throwable cause = bound.cause();
            String why = cause instanceof UnresolvedAddressException
                    ? "unknown host"
                    : String.valueOf(cause.getMessage()).replaceFirst(SYSTEM_CALL, "");
            throw failure(to, shown, why, cause);
        }
        channel = bound.channel();
    }

    private static IOException failure(InetSocketAddress to, String shown, String why, Throwable cause) {
        IOException failure = new ListenException("cannot listen at " + shown + ": " + why, to);
        failure.initCause(cause);
        return failure;
    }

    /** Binds to the same port again if something has closed it. Returns what is wrong if that failed. */
    synchronized Optional<String> ensureOpen() {
        if (closed) {
            return Optional.empty();
        }
        if (channel.isOpen()) {
            // Netty rests for a second after a failed accept; without memory for the timer it would rest for ever.
            channel.config().setAutoRead(true);
            return Optional.empty();
        }
        try {
            bind(address, shown(address.getAddress().getHostAddress(), address.getPort()));
            LOG.warn("Port {} was closed by a failure and is open again", address.getPort());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("port " + address.getPort() + " is closed; " + e.getMessage());
        }
    }

    /** Accepts no more connections. */
    synchronized void close() {
        closed = true;
        if (channel != null) {
            channel.close().awaitUninterruptibly();
        }
    }
}
