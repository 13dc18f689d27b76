package io.minikafka.broker.cluster.replica;

/**
 * All records below {@code offset} are committed, as far as a replica knows. Stored beside the log.
 *
 * @param leaderEpoch of the leader that has said so
 */
public record HighWatermark(long offset, int leaderEpoch) {
    public static final HighWatermark NONE = new HighWatermark(0, -1);

    HighWatermark advance(long newOffset, int byLeader) {
        return newOffset > offset ? new HighWatermark(newOffset, byLeader) : this;
    }

    /** A log may end earlier after a loss of power. */
    HighWatermark atMost(long end) {
        return end < offset ? new HighWatermark(end, leaderEpoch) : this;
    }
}
