package io.minikafka.consumer.ownership;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** An assigned partition. No method waits. On the polling thread. */
public interface OwnedPartition {
    TopicPartition partition();

    /** The topic that the position belongs to, if that is known. */
    Optional<String> topicId();

    /** The last commit that the consumer knows. Before its own first commit, that is the one at which it has started. */
    Optional<OffsetAndMetadata> committed();

    /** The offset up to which the consumer may read, as the broker has last reported it. */
    OptionalLong endOffset();

    /**
     * Limits what later polls return of this partition in total. Unlike a pause, a limit of 0 never discards what was fetched or
     * requested.
     *
     * @param ofPoll limits each poll, for all partitions together
     */
    void limit(Amount ofPartition, Amount ofPoll);

    /** Discards what was fetched, and reads from the group's committed offset again, as after the assignment. */
    void startOver();

    /** Adds these records to the lag in the metrics. Any thread may ask for their number. */
    void countAsLag(LongSupplier unfinishedRecords);
}
