/**
 * One segment of a log: a file of record batches in Kafka's format, with its indexes of offsets, times and aborted
 * transactions. Only the last segment of a log grows. The indexes are derived from the batches, so they can be rebuilt.
 *
 * <p>Readers take no lock. They work on a {@link io.minikafka.broker.log.segment.LogView}, an immutable list of segments
 * that the log replaces with each change. The configs of a log are here as well, because they say when a segment is full.
 */
package io.minikafka.broker.log.segment;
