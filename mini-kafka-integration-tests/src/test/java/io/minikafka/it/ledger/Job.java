package io.minikafka.it.ledger;

/** What has become of an entry in one share group. */
final class Job {
    final Entry entry;

    /** An upper bound, because a consumer may hold records that the application never sees. */
    int deliveries;

    /** It was processed, purged or dropped, or has its dead letter. */
    boolean isFinished;

    /** The broker has confirmed its rejection, and its dead letter has not appeared. */
    boolean awaitsCopy;

    /** It was written before the group became a queue, so the group may have ignored its delay. */
    boolean predatesQueue;

    /** While it may have been dead, there was a moment at which a copy to any dead-letter topic was in order. */
    boolean wasFreeToCopy;

    /** Null unless it has a dead letter that is not redriven. */
    Entry pendingLetter;

    Job(Entry entry) {
        this.entry = entry;
    }
}
