package io.minikafka.broker.http;

import java.time.Duration;
import java.util.List;

/**
 * The limits of HTTP requests, and the names of this broker.
 *
 * @param maxHeaderBytes limit for all headers of a request, and for its first line
 * @param maxBodyBytes limit for the body of a request
 * @param requestTimeout longest time from the first byte of a request to its last, and that a stream to the end waits for a transaction
 * @param maxStreams most record streams at once, over all connections
 * @param heartbeat how often an idle stream sends a comment
 * @param allowedHosts names that are accepted in {@code Host} headers, without port; "*" accepts any
 */
public record HttpConfig(
        int maxHeaderBytes,
        int maxBodyBytes,
        Duration requestTimeout,
        int maxStreams,
        Duration heartbeat,
        List<String> allowedHosts) {}
