package io.minikafka.broker.network;

import io.minikafka.broker.connection.ListenerPolicy;
import java.util.Optional;

/**
 * How one listener serves its connections.
 *
 * @param protocols those that are served; only inside TLS if {@code encryption} says so
 */
public record ListenerService(ListenerPolicy policy, Protocols protocols, Optional<Encryption> encryption) {}
