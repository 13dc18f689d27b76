package io.minikafka.broker.topic;

/** What the core knows of the records that a bucket keeps. Threads: any; no method waits. */
public interface Tier {

    /** The offset before which a replica may be compacted. Without a bucket, it is {@code Long.MAX_VALUE}. */
    long compactionLimit(Partition replica);
}
