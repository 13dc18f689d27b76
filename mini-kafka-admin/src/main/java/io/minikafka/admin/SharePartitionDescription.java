package io.minikafka.admin;

import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The records of a share group in one partition. Immutable. */
public final class SharePartitionDescription {
    private final DescribeQueues.Partition told;

    SharePartitionDescription(DescribeQueues.Partition told) {
        this.told = told;
    }

    public TopicPartition partition() {
        return told.partition;
    }

    /** All records before this offset are finished; -1 if the group has not begun. */
    public long startOffset() {
        return told.progress.startOffset;
    }

    /** The high watermark. */
    public long endOffset() {
        return told.progress.endOffset;
    }

    /** The number of unfinished records, new ones included. */
    public long lag() {
        return told.progress.lag;
    }

    /** Whether no leader has reported the end of the partition. The end, the lag and the ready records may then be too low. */
    public boolean isLagUnknown() {
        return told.progress.lagUnknown;
    }

    /** The age of the oldest unfinished record; empty if there is none, or if it is unknown. */
    public OptionalLong oldestMs() {
        return told.progress.oldestMs;
    }

    public long count(QueueCount count) {
        return told.count(count);
    }

    /** The limits that are reached. */
    public List<QueueLimit> limits() {
        return told.limits;
    }

    /** Why dead records cannot be copied to the dead-letter topic; empty if they can. */
    public Optional<String> deadLetterError() {
        return told.deadLetterError;
    }

    @Override
    public String toString() {
        return partition() + " from " + startOffset() + ", lag " + (isLagUnknown() ? "unknown" : lag());
    }
}
