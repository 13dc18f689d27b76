package io.minikafka.broker.log.recovery;

/**
 * Offsets between two segments that the only replica of a partition cannot serve. Each start finds them again, until the segment is put back
 * or retention has passed them.
 *
 * @param isSkipped whether consumers get past it. Only then can its report be dismissed
 * @param description has the remedy
 */
public record Gap(long firstOffset, long endOffset, boolean isSkipped, String description) {}
