package io.minikafka.broker.group;

import java.util.Locale;

/** By which of Kafka's group protocols the members of a group speak. */
public enum GroupType {
    /** A member assigns the partitions: JoinGroup, SyncGroup. */
    CLASSIC,
    /** The broker assigns the partitions (KIP-848). */
    CONSUMER,
    /** All members have all partitions, and their leaders hand out the records (KIP-932). */
    SHARE;

    /** As in JSON and in Kafka's protocol. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
