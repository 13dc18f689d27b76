/**
 * Log compaction, which keeps the newest record of each key. {@link io.minikafka.broker.log.cleaner.LogCleaner} chooses a
 * log, maps each key of its dirty range to the newest offset, and copies the closed segments without the outdated records.
 * The log then swaps the copies in. Offsets never change.
 *
 * <p>A compaction runs in small steps, while appends and reads continue. In a cluster, tombstones and transaction markers
 * stay until the other replicas have them.
 */
package io.minikafka.broker.log.cleaner;
