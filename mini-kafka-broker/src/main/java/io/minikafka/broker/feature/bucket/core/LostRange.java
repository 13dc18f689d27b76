package io.minikafka.broker.feature.bucket.core;

/**
 * Offsets of a partition that the bucket should have, but cannot give.
 *
 * @param endOffset the offset after the last one
 * @param lastEpoch the leader epoch of the last one, or -1 if it is not known
 * @param cause names the object
 */
public record LostRange(PartitionId partition, long firstOffset, long endOffset, int lastEpoch, String cause) {}
