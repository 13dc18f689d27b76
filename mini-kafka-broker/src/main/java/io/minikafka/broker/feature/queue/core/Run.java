package io.minikafka.broker.feature.queue.core;

/**
 * Unfinished records from {@code first} to {@code last}, both included, as they are stored.
 *
 * @param dueMs the time since 1970 before which they are not delivered; 0 if they need not wait
 */
public record Run(long first, long last, int failures, long dueMs) {}
