package io.minikafka.broker.topic;

/** What a writer requires of its records before it acknowledges them. See {@link Partition#whenSafe}. */
public enum Safety {
    /** This broker has them as safely as the topic's flush policy demands. */
    POLICY,

    /** They are committed: all replicas in sync have them so. */
    REPLICAS,

    /** The same, but the wait fails as soon as another broker may lead, because a producer can try that one. */
    REPLICAS_WHILE_LEASED,

    /** They are committed, and on this broker's disk whatever the flush policy. */
    SYNC
}
