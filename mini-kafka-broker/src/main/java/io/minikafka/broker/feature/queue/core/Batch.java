package io.minikafka.broker.feature.queue.core;

/**
 * The offsets of a batch in the log, both included.
 *
 * @param deliverable false for a marker, and for an aborted batch with {@code read_committed}
 */
public record Batch(long first, long last, boolean deliverable) {}
