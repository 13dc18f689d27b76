package io.minikafka.common.mirror;

/** Why {@code verifyMirror} could not compare some offsets, although nothing is wrong with them. */
public enum LeftOut {
    /** The mirror has not copied them yet. */
    LAG,
    /** The source has them, and the copy begins later because the mirror leaves out older records. */
    BEFORE_COPY,
    /** The copy has them, and the source begins later. */
    DELETED_AT_SOURCE,
    /** The topic is compacted, and only the source has these records. */
    COMPACTED_HERE,
    /** The topic is compacted, and only the copy has these records. */
    COMPACTED_AT_SOURCE
}
