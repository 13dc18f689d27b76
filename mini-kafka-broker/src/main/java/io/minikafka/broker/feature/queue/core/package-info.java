/**
 * The rules of queues, without threads, files or clocks: events and the time are arguments.
 *
 * <p>The leader of a partition has a {@code QueuePartition} for each share group. The group's
 * coordinator has the {@code StoredQueue} that outlives it.
 */
package io.minikafka.broker.feature.queue.core;
