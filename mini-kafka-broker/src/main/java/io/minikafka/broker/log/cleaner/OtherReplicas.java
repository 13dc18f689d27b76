package io.minikafka.broker.log.cleaner;

import io.minikafka.common.TopicPartition;
import java.util.concurrent.CompletableFuture;

/**
 * Decides when a replica may remove tombstones and transaction markers. While another replica has the records that they delete or
 * abort, a follower could copy those records from one leader, and miss the tombstone or marker at the next.
 */
public interface OtherReplicas {
    /** For a broker without a cluster. */
    OtherReplicas NONE = (partition, offset) -> CompletableFuture.completedFuture(true);

    /** Whether all other replicas are in sync, and have compacted their records before {@code offset}. The future never fails. */
    CompletableFuture<Boolean> haveCompacted(TopicPartition partition, long offset);
}
