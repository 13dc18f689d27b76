package io.minikafka.common;

/** What a share group counts for each partition. The first seven are unfinished records; the others only grow. */
public enum QueueCount {
    /** Records that a worker can get now. */
    READY("ready"),
    /** Records that are locked for a worker. */
    HELD("held"),
    /** Records that wait for their next delivery after a failure. */
    WAITING_BACKOFF("waitingBackoff"),
    /** Records that wait for the time in their header. */
    WAITING_DELAY("waitingDelay"),
    /** Records that wait for an earlier record of their key. */
    WAITING_KEY("waitingKey"),
    /** The offsets from the start of an open transaction on, including those of markers and aborted records. */
    WAITING_TRANSACTION("waitingTransaction"),
    /** Dead records that are not in the dead-letter topic yet. */
    DEAD("dead"),
    /** Dead records that were copied to the dead-letter topic. */
    DEAD_LETTERED("deadLettered"),
    /** Dead records that were finished without a copy. */
    DROPPED("dropped"),
    /** Records that were deleted from the log before they were finished. */
    EXPIRED("expired"),
    /** Records whose delay header could not be read, so that they are dead. */
    UNREADABLE_DELAYS("unreadableDelays"),
    /** Records that workers have accepted, or that have failed for the last time; -1 if a broker does not count them. */
    PROCESSED("processed");

    private final String wireName;

    QueueCount(String wireName) {
        this.wireName = wireName;
    }

    /** The name of its field in the result of {@code describeQueues}. */
    public String wireName() {
        return wireName;
    }
}
