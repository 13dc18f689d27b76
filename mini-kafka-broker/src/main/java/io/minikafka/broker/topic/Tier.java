package io.minikafka.broker.topic;

import io.minikafka.common.TopicPartition;

/** What the core knows of the records that a bucket keeps. Threads: any; no method waits. */
public interface Tier {

    /** The offset before which a replica may be compacted. Without a bucket, it is {@code Long.MAX_VALUE}. */
    long compactionLimit(Partition replica);

    /**
     * Whether this broker's replica, which has never had a record, may win an election that can lose records. It may not while the bucket
     * has records of the partition, or while that is not known.
     */
    boolean mayLeadWithEmptyLog(TopicPartition partition);
}
