package io.minikafka.consumer;

/** What a {@link ShareConsumer} says about a record that it holds. */
public enum AcknowledgeType {
    /** The record is done, and does not come again. */
    ACCEPT,
    /** This attempt has failed. The record comes again after the group's backoff, until its delivery limit. */
    RELEASE,
    /** The record can never be processed. It goes to the group's dead-letter topic, if there is one. */
    REJECT,
    /** The work goes on. The lock starts again, and the next poll returns the record once more. */
    RENEW
}
