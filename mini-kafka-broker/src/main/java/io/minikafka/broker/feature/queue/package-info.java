/**
 * Queues on the leader of a partition: locks records for the workers of share groups, and has the group's coordinator store which
 * are unfinished. {@link io.minikafka.broker.feature.queue.Queues} serves all protocols. The rules are in {@code core}, the
 * coordinator's side is in {@code group}, and the handlers are in {@code api}.
 *
 * <p>The thread {@code mini-kafka-queues} owns the state.
 *
 * <p>{@code ShareFetchApi} and {@code ShareAcknowledgeApi} call {@code Queues} for Kafka's protocol, and
 * {@code QueueHandlers} calls it for JSON-RPC and HTTP. {@code QueueFeature} creates it on the first request of a
 * worker.
 *
 * <p>The partition leader keeps one {@code QueuePartition} for each group. This pure state machine holds the first
 * unread offset and the unfinished records before it. {@code LeaderQueue} feeds it events and performs its I/O. Record
 * locks exist only in memory.
 *
 * <p>The group coordinator persists the set of unfinished records ({@code StoredQueue}). {@code QueueWriter} keeps one
 * write per group in flight, and batches the changes that arrive meanwhile into the next write. A leader that loads the
 * state becomes its owner, which fences the previous leader.
 *
 * <p>No side effect happens before the state change is stored. This applies to confirming an acknowledgement,
 * redelivering a record, delivering the next record of a key, writing a dead letter and deleting records. The broker
 * therefore never has to roll anything back.
 *
 * <p>A record that is suspected of crashing workers is declared dead only after a delivery in which the worker held no
 * other record. {@code Reservations} arranges that delivery, and coordinates it with the other leaders in a cluster.
 */
package io.minikafka.broker.feature.queue;
