package io.minikafka.broker.feature.queue.core;

/** What a worker says about a record. The ordinal is Kafka's number for it. */
public enum AcknowledgeType {
    /** The offset has no record. */
    GAP,
    ACCEPT,
    RELEASE,
    REJECT,
    RENEW
}
