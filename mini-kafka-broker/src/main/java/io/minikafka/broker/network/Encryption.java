package io.minikafka.broker.network;

import io.minikafka.broker.connection.ProtocolService;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * TLS on one listener.
 *
 * @param clients empty if only brokers may use TLS
 * @param plain how connections without TLS are served, or refused
 * @param brokers how the other brokers of the cluster connect, if they have a key in common
 */
public record Encryption(Optional<Clients> clients, Protocols plain, Optional<Brokers> brokers) {
    /**
     * Connections of clients.
     *
     * @param handlers makes the first handler of an encrypted connection
     * @param userOf the user whose certificate the client at a host has shown; if it throws, the client is refused
     */
    public record Clients(
            Function<Channel, SslHandler> handlers, BiFunction<Channel, String, Optional<String>> userOf) {}

    /**
     * Connections of brokers.
     *
     * @param handlers makes the first handler, whose handshake only succeeds with a broker
     * @param raft gets what is for the metadata log as it is: the log has a handshake of its own
     */
    public record Brokers(Function<Channel, SslHandler> handlers, ProtocolService raft) {}

    /** Whether what this channel sends is encrypted in this process, not by a proxy. */
    public static boolean isOn(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /** Whether nobody else can read what the client sends: it is encrypted, or does not leave this machine. */
    public static boolean isPrivate(Channel channel) {
        return isOn(channel)
                || (channel.remoteAddress() instanceof InetSocketAddress address
                        && address.getAddress().isLoopbackAddress());
    }
}
