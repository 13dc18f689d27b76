package io.minikafka.broker.log.cleaner;

/**
 * The pace of the {@link BackgroundCheck}.
 *
 * @param bytesPerSecond 0 turns it off
 * @param intervalMs the pause between two passes
 */
public record CheckConfig(long bytesPerSecond, long intervalMs) {}
