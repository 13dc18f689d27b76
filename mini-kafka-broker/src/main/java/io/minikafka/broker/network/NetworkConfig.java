package io.minikafka.broker.network;

import java.time.Duration;

/**
 * How the server listens.
 *
 * @param threads event loops that all connections share
 * @param maxRequestBytes bound of a request's frame, and of an answer in JSON
 * @param maxQueuedBytes memory outside the heap for requests and answers; -1 for a part of what the JVM has
 * @param maxConnections a further one replaces one of the address that has the most, or is closed at once
 * @param maxConnectionsPerIp from one address; further ones are closed at once
 * @param maxIdle a connection that neither says nor is told anything for so long is closed
 */
public record NetworkConfig(
        int threads,
        int maxRequestBytes,
        long maxQueuedBytes,
        int maxConnections,
        int maxConnectionsPerIp,
        Duration maxIdle) {}
