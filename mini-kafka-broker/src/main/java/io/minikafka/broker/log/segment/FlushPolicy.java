package io.minikafka.broker.log.segment;

/** What an acknowledgement promises about the disk at least. The limits of {@link FlushConfig} may promise more. */
public enum FlushPolicy {
    /** Nothing: the records are in the page cache, and the next checkpoint fsyncs them. */
    OS,
    /** The records are fsynced within an interval. */
    INTERVAL,
    /** The records are on the disk. */
    COMMIT
}
