package io.minikafka.consumer.ownership;

import io.minikafka.common.TopicPartition;
import java.util.Set;

/** Further callbacks that a rebalance listener can implement. They run inside {@code poll}, and must not throw. */
public interface PartitionOwner {
    /** Precedes {@code onPartitionsAssigned}. The object is valid until the partition is revoked or lost. */
    void own(OwnedPartition partition);

    /**
     * Precedes {@code onPartitionsRevoked} in a rebalance. Until this returns true, the consumer keeps the partitions, goes on
     * reading, and asks again in each poll.
     */
    boolean isReadyToRevoke(Set<TopicPartition> partitions);
}
