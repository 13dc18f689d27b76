/**
 * Queues on the leader of a partition: locks records for the workers of share groups, and has the group's coordinator store which
 * are unfinished. {@link io.minikafka.broker.feature.queue.Queues} serves all protocols. The rules are in {@code core}, the
 * coordinator's side is in {@code group}, and the handlers are in {@code api}.
 *
 * <p>The thread {@code mini-kafka-queues} owns the state.
 */
package io.minikafka.broker.feature.queue;
