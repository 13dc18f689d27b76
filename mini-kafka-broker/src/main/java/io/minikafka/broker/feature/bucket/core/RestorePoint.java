package io.minikafka.broker.feature.bucket.core;

import java.util.List;
import java.util.Optional;

/**
 * A state of the whole cluster. A full restore point needs no earlier one, and no earlier tail object. Any other one has only what has
 * changed since its predecessor.
 *
 * @param metadata as JSON; empty if it is unchanged
 * @param removed the partitions of deleted topics
 */
public record RestorePoint(
        PointHead head,
        Optional<String> metadata,
        List<PartitionChange> changes,
        List<PartitionId> removed,
        List<StoredObject> tailObjects) {
    /** See {@link ChainRepair}. */
    boolean isRebuilt() {
        return head.isFull() && head.isBacklog() && metadata.isEmpty();
    }
}
