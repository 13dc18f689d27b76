package io.minikafka.broker.group.model;

/** Who has written a group's offset in a topic that a mirror copies. */
public enum OffsetOrigin {
    /** The topic was not mirrored at that time, or the broker was of a release that did not store the origin. */
    UNKNOWN,
    /** The mirror has copied it, so it follows the source. */
    SOURCE,
    /** A client of this cluster has written it, so the mirror leaves it alone. */
    LOCAL
}
