package io.minikafka.broker.connection;

import io.netty.channel.Channel;

/** One of the protocols that share the port. Any event loop may call it. */
@FunctionalInterface
public interface ProtocolService {
    /**
     * Adds the handlers of the protocol to the end of the pipeline. On the channel's event loop, before the first byte is
     * handed on.
     *
     * @param peer counts what the connection carries
     * @param memory grants memory for requests, and decides whether the channel is read
     */
    ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory);
}
