package io.minikafka.broker.topic;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** What a replica is for its partition: the only one, or in a cluster the leader or a follower. Threads: any. */
public interface PartitionRole {
    /** All records before this offset are committed. */
    long highWatermark();

    /**
     * The same, for clients that ask where the partition ends.
     *
     * @throws BrokerException {@link ErrorCode#OFFSET_NOT_AVAILABLE} while a new leader does not know it
     */
    long latestOffset();

    /** Where the log ended when a leader in a cluster began its epoch. The previous leader may have committed records up to there. */
    default long epochStartOffset() {
        return 0;
    }

    /**
     * Refuses a write that could be lost at once.
     *
     * @param acksAll whether it has to be committed
     * @throws BrokerException {@link ErrorCode#NOT_ENOUGH_REPLICAS}; {@link ErrorCode#NOT_LEADER_OR_FOLLOWER} if another broker
     *     may lead already
     */
    void requireWritable(boolean acksAll);

    /** Throws a {@link BrokerException} with {@link ErrorCode#NOT_LEADER_OR_FOLLOWER} if this leader may have been replaced. */
    default void requireLease() {}

    /** This broker has appended records, and leads. {@code waker} runs what wakes waiting fetches. */
    void appended(Executor waker);

    /** Whether this replica cannot serve its partition until there is a new leader or the broker restarts. */
    default boolean isOffline() {
        return false;
    }

    /** Says for an operator what has made no progress for long, although its brokers run. Only a leader knows. */
    default Optional<String> stall() {
        return Optional.empty();
    }

    /** Records have got to the disk. */
    void synced();

    /**
     * Only for {@link Partition#whenSafe}. Completes when the records before {@code offset} are committed: no failure of a single broker
     * takes them back then. Fails with {@link ErrorCode#NOT_LEADER_OR_FOLLOWER} if this broker loses the leadership first.
     */
    CompletableFuture<Void> whenCommitted(long offset, Safety safety);

    /**
     * As {@link #whenCommitted}, after this broker has deleted the records before {@code offset}: completes when all replicas in sync have
     * deleted them, so that the next leader does not serve them again.
     */
    default CompletableFuture<Void> whenDeleted(long offset) {
        return CompletableFuture.completedFuture(null);
    }
}
