package io.minikafka.consumer.ownership;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.Optional;
import java.util.function.LongSupplier;

/** An assigned partition. No method waits. On the polling thread. */
public interface OwnedPartition {
    TopicPartition partition();

    /** The topic that the position belongs to, if that is known. */
    Optional<String> topicId();

    /** The last commit that the consumer knows. Before its own first commit, that is the one at which it has started. */
    Optional<OffsetAndMetadata> committed();

    /** The leader epoch of a record before the position, if that is known. */
    Optional<Integer> leaderEpochAt(long offset);

    /**
     * Lets later polls return at most {@code records} more records of this partition. Unlike a pause, a limit of 0 never discards
     * what was fetched or requested.
     *
     * @param recordsInPoll lowers {@code max.poll.records} for all partitions together
     */
    void limit(int records, int recordsInPoll);

    /** Adds these records to the lag in the metrics. Any thread may ask for their number. */
    void countAsLag(LongSupplier unfinishedRecords);
}
