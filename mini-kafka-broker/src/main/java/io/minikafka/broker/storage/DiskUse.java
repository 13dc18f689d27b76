package io.minikafka.broker.storage;

/**
 * What an append needs space for. Each use has to leave a part of the {@link io.minikafka.common.DiskHeadroom} free for those after
 * it. A follower may take more than its leader, so that it can copy all that a leader with an equal disk has accepted.
 */
public enum DiskUse {
    /** The records of producers and mirrors. */
    RECORDS(8),
    REPLICATED_RECORDS(6),
    COMPACTION(6),
    DEAD_LETTERS(4),
    REPLICATED_DEAD_LETTERS(2),
    /** Internal topics and the markers of transactions. */
    STATE(1),
    /** Without it, the acknowledgements of a long backlog would fill the headroom. */
    COMPACTION_OF_STATE(0);

    private final int eighths;

    DiskUse(int eighths) {
        this.eighths = eighths;
    }

    /** The use of a follower, for a log whose leader has this one. */
    public DiskUse replicated() {
        return this == RECORDS ? REPLICATED_RECORDS : this == DEAD_LETTERS ? REPLICATED_DEAD_LETTERS : this;
    }

    /** The use of the compaction of such a log. */
    public DiskUse compaction() {
        return this == STATE ? COMPACTION_OF_STATE : COMPACTION;
    }

    /** The bytes that it leaves free. */
    long leaves(long headroom) {
        return headroom / 8 * eighths;
    }
}
