/**
 * The log of a partition: segments and indexes in Kafka's file formats, recovery, retention, compaction, and the state
 * of idempotent producers. The package {@link io.minikafka.broker.log.sync} explains when batches are on the disk.
 *
 * <p>Threads: an append runs on any thread and holds the log's append lock. Reads run on any thread without a lock,
 * because each change is published as one immutable {@link io.minikafka.broker.log.segment.LogView}. Slow tasks (fsync,
 * deletion, rebuilding an index) run on the storage thread.
 */
package io.minikafka.broker.log;
