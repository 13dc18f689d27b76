/**
 * Queues on the leader of a partition: locks records for the workers of share groups, and has the group's coordinator store which
 * are unfinished. {@link io.minikafka.broker.feature.queue.Queues} is the door for all protocols; the rules are in {@code core}.
 *
 * <p>The thread {@code mini-kafka-queues} owns the state.
 */
package io.minikafka.broker.feature.queue;
