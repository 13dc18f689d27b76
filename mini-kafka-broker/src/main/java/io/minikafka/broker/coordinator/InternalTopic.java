package io.minikafka.broker.coordinator;

import io.minikafka.common.error.BrokerException;
import java.util.Optional;

/**
 * The topic in which a coordinator keeps its state.
 *
 * <p>Threads: any.
 */
public interface InternalTopic {
    /** The number of partitions; 0 if the topic does not exist yet. It never changes afterwards. */
    int partitionCount();

    /** The current epoch of the leader. */
    int leaderEpoch(int partition);

    /** Whether nothing was ever written to a partition that this broker leads. */
    default boolean isNew(int partition) {
        return false;
    }

    /** NOT_COORDINATOR for a partition that another broker of the cluster leads. Names that broker. */
    default Optional<BrokerException> refusal(int partition) {
        return Optional.empty();
    }

    /**
     * The log of a partition that this broker leads in {@code leaderEpoch}, to be read from its start.
     *
     * @throws BrokerException if this broker does not serve the partition
     */
    ShardLog log(int partition, int leaderEpoch);

    /** Whether this broker has the first partition, and syncs each append to it. */
    default boolean isSynced() {
        return false;
    }
}
