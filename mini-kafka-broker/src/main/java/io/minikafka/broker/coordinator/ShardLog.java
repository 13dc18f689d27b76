package io.minikafka.broker.coordinator;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * The log of one shard: a partition of an internal topic, which may be compacted.
 *
 * <p>Threads: only the coordinator's owner calls.
 */
public interface ShardLog {
    /**
     * Reads the next records, about 1 MiB of them, beginning with the first. The value of a tombstone is null.
     *
     * @return whether there are more
     * @throws io.minikafka.common.error.BrokerException KAFKA_STORAGE_ERROR, also if records are damaged or missing
     */
    boolean replay(BiConsumer<byte[], byte[]> keyAndValue);

    /**
     * Appends all records as one batch: a restarted broker finds all of them or none.
     *
     * @throws io.minikafka.common.error.BrokerException KAFKA_STORAGE_ERROR, COORDINATOR_NOT_AVAILABLE if too few replicas are in
     *     sync, or NOT_COORDINATOR; then none of them was written
     */
    void append(List<StateRecord> records);

    /**
     * Completes when all records appended so far are committed: as safe as the flush policy demands, and in a cluster on all
     * replicas in sync. On any thread. Fails with a {@link io.minikafka.common.error.BrokerException}, KAFKA_STORAGE_ERROR or
     * NOT_COORDINATOR; then it is not known which of them a restarted broker, or the next coordinator, will find.
     */
    CompletableFuture<Void> settled();

    /** Makes {@link #settled} also wait until the records appended so far are on this broker's disk, whatever the flush policy. */
    default void sync() {}

    /** Whether {@link #settled} waits for an fsync of every append. */
    default boolean syncsEachAppend() {
        return false;
    }

    /** Whether another broker can take the partition over. */
    default boolean isReplicated() {
        return false;
    }

    /** The epoch in which this broker leads the partition, as long as the shard is loaded. */
    int leaderEpoch();

    /** Whether records of earlier leaders, or of earlier starts, may be lost. To be called after {@link #replay}. */
    default boolean hasLostRecords() {
        return false;
    }

    /**
     * Makes sure that no other broker of a cluster serves the shard meanwhile.
     *
     * @throws io.minikafka.common.error.BrokerException NOT_COORDINATOR if that is possible
     */
    default void requireLease() {}
}
