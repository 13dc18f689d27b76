package io.minikafka.broker.feature.queue;

import io.minikafka.broker.topic.Partition;
import java.util.List;

/**
 * The records that a worker asks for.
 *
 * @param partitions nobody changes the list
 * @param maxBytes of all partitions together; the first batch comes even if it is larger
 * @param wholeBatches whether the fetch continues from {@code maxRecords} to the end of that batch ({@code batch_optimized})
 * @param batchSize for a member: a range with so many offsets ends before the next batch; 0 for no limit
 */
public record FetchParams(
        List<Partition> partitions, int maxRecords, int maxBytes, boolean wholeBatches, int batchSize, int maxWaitMs) {}
