package io.minikafka.broker.group;

import java.util.Locale;

/** By which of Kafka's group protocols the members of a group speak. */
public enum GroupType {
    /** A member assigns the partitions: JoinGroup, SyncGroup. */
    CLASSIC("Classic"),
    /** The broker assigns the partitions (KIP-848). */
    CONSUMER("Consumer"),
    /** All members have all partitions, and their leaders hand out the records (KIP-932). */
    SHARE("Share");

    private final String kafkaName;

    GroupType(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** As in Kafka's protocol. */
    public String kafkaName() {
        return kafkaName;
    }

    /** As in JSON. */
    String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
