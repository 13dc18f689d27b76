package io.minikafka.broker.feature.queue.core;

import java.util.List;

/**
 * The records that a {@link Claim} has locked.
 *
 * @param ranges ascending
 * @param alone whether this is the last delivery of one record: the response must have no other, of any partition
 */
public record Acquired(List<Range> ranges, int records, boolean alone) {
    /** Both offsets are included. */
    public record Range(long first, long last, int deliveryCount) {}
}
