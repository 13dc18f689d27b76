package io.minikafka.broker.coordinator;

import io.minikafka.common.error.BrokerException;

/**
 * The part of a coordinator's state that one partition keeps. It gets its {@link ShardLog} when it is created.
 *
 * <p>Threads: only the coordinator's owner calls.
 */
public interface CoordinatorShard {
    /** Takes the next record of the log while the shard is loaded. The last one of each key counts. */
    void replay(byte[] key, byte[] value);

    /** There are no more records. From now on the shard gets requests, and may write and set timers. */
    void loaded();

    /** Whether all records of {@code key} are settled, so that an answer about it need not wait for those of other keys. */
    default boolean isSettled(String key) {
        return false;
    }

    /**
     * The shard gets no more requests, and must neither write nor leave a timer. May also come before {@link #loaded}.
     *
     * @param reason for the requests that still wait
     */
    void close(BrokerException reason);
}
