package io.minikafka.broker.metrics;

import io.minikafka.common.api.DescribeHistory;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** State of a feature that the {@link Sampler} reads together with the groups. Threads: the one that takes the samples. */
public interface SampleSource {

    /** Reads the current state. The future may complete on any thread. If it fails, the sample is left out of the history. */
    CompletableFuture<?> read();

    /** Returns the feature's queues for the next point of the history, from the latest {@link #read}. */
    default List<DescribeHistory.Queue> nextPoint() {
        return List.of();
    }

    /** The feature's queues in the latest {@link #read}. */
    default List<DescribeQueues.Group> queues() {
        return List.of();
    }
}
