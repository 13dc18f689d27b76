package io.minikafka.broker.log;

/**
 * Offsets between two segments that the only replica of a partition cannot serve. It is no stored loss: each start finds it again,
 * until the segment is put back or retention has passed it.
 *
 * @param description has the remedy
 */
public record Gap(long firstOffset, long endOffset, String description) {}
