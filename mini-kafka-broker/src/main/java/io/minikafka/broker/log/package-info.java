/**
 * The log of a partition: how it is opened, appended to, read, flushed and trimmed. Begin with
 * {@link io.minikafka.broker.log.PartitionLog}. The package {@link io.minikafka.broker.log.sync} explains when batches are on the disk,
 * and {@link io.minikafka.broker.log.recovery} what happens after a crash or damage.
 *
 * <p>Threads: an append runs on any thread and holds the log's append lock. Reads run on any thread without a lock,
 * because each change is published as one immutable {@link io.minikafka.broker.log.segment.LogView}. Slow tasks (fsync,
 * deletion, rebuilding an index) run on the storage thread.
 */
package io.minikafka.broker.log;
