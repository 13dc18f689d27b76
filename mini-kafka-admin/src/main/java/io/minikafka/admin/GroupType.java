package io.minikafka.admin;

/** How the members of a group share its records. */
public enum GroupType {
    /** Each partition has one consumer, which the broker chooses. */
    CONSUMER,
    /** Each partition has one consumer, which the group's leader chooses. */
    CLASSIC,
    /** A queue: each record goes to any one worker. */
    SHARE,
    /** A type that only a newer broker knows. */
    UNKNOWN,
    /** A Kafka Streams application whose tasks the broker assigns. */
    STREAMS;

    static GroupType of(String wireName) {
        return Values.constant(values(), type -> type.name().equalsIgnoreCase(wireName), UNKNOWN);
    }
}
