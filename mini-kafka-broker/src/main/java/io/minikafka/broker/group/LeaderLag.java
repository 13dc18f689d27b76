package io.minikafka.broker.group;

import io.minikafka.common.api.PartitionLag;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks the other brokers of a cluster how far groups are behind in the partitions that they lead. */
@FunctionalInterface
public interface LeaderLag {
    /** For a single broker, which leads all partitions. */
    LeaderLag NONE = CompletableFuture::completedFuture;

    /**
     * Returns the same partitions in the same order. Those of other brokers have their numbers; without lag and its age if their
     * leader does not answer soon. Never fails.
     */
    CompletableFuture<List<PartitionLag>> complete(List<PartitionLag> partitions);
}
