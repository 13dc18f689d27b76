package io.minikafka.broker.queue.core;

/**
 * A worker's request for records of one partition.
 *
 * @param holder a random number for whoever may acknowledge them: a share session, or the receipts of one response
 * @param wholeBatches whether it goes on from {@code maxRecords} to the end of that batch ({@code batch_optimized})
 * @param emptyHanded whether the response has no records of other partitions yet; only then it may get a last delivery
 */
public record Claim(long holder, int maxRecords, boolean wholeBatches, boolean emptyHanded) {}
