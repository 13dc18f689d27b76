package io.minikafka.broker.group.model;

import java.util.Locale;

/** The state of a group, as {@code listGroups} and {@code describeGroups} name it. */
public enum GroupState {
    /** No members. */
    EMPTY("Empty"),
    /** Classic groups: a rebalance has begun, members join. */
    PREPARING("PreparingRebalance"),
    /** Classic groups: the leader assigns the partitions. */
    COMPLETING("CompletingRebalance"),
    /** Consumer groups: partitions have to move from one member to another. */
    RECONCILING("Reconciling"),
    /** Streams groups: the first assignment waits for further members. */
    ASSIGNING("Assigning"),
    /** Streams groups: topics are missing, or have the wrong number of partitions. */
    NOT_READY("NotReady"),
    STABLE("Stable"),
    /** There is no such group. */
    DEAD("Dead");

    private final String kafkaName;

    GroupState(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** As in Kafka's protocol. */
    public String kafkaName() {
        return kafkaName;
    }

    /** As in JSON. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
