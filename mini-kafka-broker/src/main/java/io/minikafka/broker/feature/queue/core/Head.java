package io.minikafka.broker.feature.queue.core;

/**
 * What is stored of a queue's partition beside its pages.
 *
 * @param leaderEpoch of the last leader that has loaded it
 * @param owner the random name of that load; only its writes are accepted
 * @param write the number of the owner's last write with changes; 0 before the first
 */
public record Head(Position position, int leaderEpoch, String owner, long write) {
    public static final String NO_OWNER = "";
    /** The owner of a position that a mirror has copied, until a leader loads it or somebody resets it. */
    public static final String MIRROR = "mirror";
}
