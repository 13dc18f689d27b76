package io.minikafka.broker.log.segment;

/**
 * An entry of a {@link TransactionIndex}.
 *
 * @param lastOffset the offset of the abort marker
 * @param lastStableOffset the first offset of the next open transaction, or else the one after the marker
 */
public record AbortedEntry(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
