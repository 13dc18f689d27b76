package io.minikafka.admin;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.PartitionLag;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** A partition with the group's owner, committed offset and lag. Immutable. */
public final class GroupPartition {
    private final PartitionLag told;

    GroupPartition(PartitionLag told) {
        this.told = told;
    }

    public TopicPartition partition() {
        return told.partition;
    }

    /** The id of the member that owns it; empty if none does. */
    public Optional<String> owner() {
        return told.owner;
    }

    /** The offset of the next record to read; empty without a commit. */
    public OptionalLong committedOffset() {
        return Values.offset(told.committedOffset);
    }

    /** The offset after the last record that consumers can read. */
    public long logEndOffset() {
        return told.logEndOffset;
    }

    /** The number of records that are not committed: without a commit, all records of the partition. */
    public long lag() {
        return told.lag;
    }

    /** Whether no leader has reported the end of the partition. The lag and the end offset are then 0. */
    public boolean isLagUnknown() {
        return told.isLagUnknown();
    }

    /**
     * The part of the lag before the first open transaction. A {@code read_committed} consumer with lag but without stable lag
     * waits for the end of that transaction.
     */
    public long stableLag() {
        return told.stableLag;
    }

    /**
     * The age of the oldest record that is not committed; zero if there is none. Empty if that record cannot be read or
     * has no timestamp.
     */
    public Optional<Duration> lagTime() {
        return told.lagMs.map(Duration::ofMillis);
    }

    @Override
    public String toString() {
        return partition() + " owner " + owner().orElse("none") + ", lag " + (isLagUnknown() ? "unknown" : lag());
    }
}
