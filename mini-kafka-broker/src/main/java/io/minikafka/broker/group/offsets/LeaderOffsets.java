package io.minikafka.broker.group.offsets;

import io.minikafka.common.api.AlterOffsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks the other brokers of a cluster which offsets an administrator means in the partitions that they lead. */
@FunctionalInterface
public interface LeaderOffsets {
    /** For a single broker, which leads all partitions. */
    LeaderOffsets NONE = asked -> Optional.empty();

    /** Empty if this broker has to look itself: it leads the partition, or no broker does. */
    Optional<CompletableFuture<OffsetMove>> find(AlterOffsets.Partition asked);
}
