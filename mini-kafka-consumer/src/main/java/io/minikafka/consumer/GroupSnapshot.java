package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Set;

/** One state of the membership, for the polling thread. Immutable. */
final class GroupSnapshot {
    enum Kind {
        /** No member of a group. */
        NONE,
        /** A member, which may own the {@link #assignment}. */
        MEMBER,
        /** Removed by the group, or left because the application did not poll. All partitions are lost. */
        LOST,
        /** The broker refused this member. All partitions are lost, and {@link #failure} is thrown. */
        FAILED
    }

    static final GroupSnapshot OUTSIDE = new GroupSnapshot(0, 0, Kind.NONE, Set.of(), "it has not joined", null);

    /** The number of this snapshot. */
    final long version;
    /** The number of this membership. Records that were read in one must not be committed in another. */
    final int incarnation;

    final Kind kind;
    final Set<TopicPartition> assignment;
    /** Why this is no member; continues a sentence about the consumer. */
    final String reason;
    /** Null except for {@link Kind#FAILED}. */
    final RuntimeException failure;

    GroupSnapshot(
            long version,
            int incarnation,
            Kind kind,
            Set<TopicPartition> assignment,
            String reason,
            RuntimeException failure) {
        this.version = version;
        this.incarnation = incarnation;
        this.kind = kind;
        this.assignment = Set.copyOf(assignment);
        this.reason = reason;
        this.failure = failure;
    }

    /** Whether another process has taken the place of this static member, which must not compete for it again. */
    boolean isFenced() {
        return failure != null && BrokerException.of(failure).code() == ErrorCode.FENCED_INSTANCE_ID;
    }
}
