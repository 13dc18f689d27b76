package io.minikafka.broker.network;

import io.minikafka.broker.connection.ProtocolService;
import java.util.Optional;

/**
 * The protocols that share the port; the first bytes of a connection decide which one it speaks.
 *
 * @param raft for the connections of other brokers that begin as HTTP/2. Empty without a cluster: then HTTP/2 is refused
 */
public record Protocols(
        ProtocolService rpc, ProtocolService kafka, ProtocolService http, Optional<ProtocolService> raft) {}
