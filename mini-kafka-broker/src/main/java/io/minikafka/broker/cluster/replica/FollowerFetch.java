package io.minikafka.broker.cluster.replica;

import java.util.function.LongSupplier;

/**
 * A follower asks its leader for records.
 *
 * @param brokerEpoch of the follower's registration
 * @param leaderEpoch that the follower knows
 * @param offset where its log ends
 * @param lastEpoch the leader epoch of its last batch, or -1 if its log is empty
 * @param storedOffset see {@link ReplicaLog#storedOffset}
 * @param startOffset the log start offset on the follower's disk
 * @param lagMs how long ago this fetch last waited at the end of the leader's log, so that an idle follower need not repeat it.
 *     For any thread
 */
public record FollowerFetch(
        int replica,
        long brokerEpoch,
        int leaderEpoch,
        long offset,
        int lastEpoch,
        long storedOffset,
        long startOffset,
        LongSupplier lagMs) {
    /** The lag of a fetch that has never waited. */
    public static final long NEVER_MS = Long.MAX_VALUE / 4;

    static final LongSupplier NO_WAIT = () -> NEVER_MS;
}
