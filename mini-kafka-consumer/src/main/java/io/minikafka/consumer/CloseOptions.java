package io.minikafka.consumer;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How {@link Consumer#close(CloseOptions)} closes a consumer. As in Kafka, the {@code with} methods change this object. */
@NullMarked
public final class CloseOptions {
    /** What happens to the consumer's place in its group. */
    public enum GroupMembershipOperation {
        /** The other members get the partitions immediately. */
        LEAVE_GROUP,
        /** The member keeps its partitions until its session expires. */
        REMAIN_IN_GROUP,
        /** A static member remains, and any other member leaves. */
        DEFAULT
    }

    private Optional<Duration> timeout = Optional.empty();
    private GroupMembershipOperation operation = GroupMembershipOperation.DEFAULT;

    private CloseOptions() {}

    /** Creates options with this timeout. Null stands for 30 seconds. */
    public static CloseOptions timeout(@Nullable Duration timeout) {
        return new CloseOptions().withTimeout(timeout);
    }

    /** Empty for the default of 30 seconds. */
    public Optional<Duration> timeout() {
        return timeout;
    }

    /** Creates options with this operation and the default timeout. */
    public static CloseOptions groupMembershipOperation(GroupMembershipOperation operation) {
        return new CloseOptions().withGroupMembershipOperation(operation);
    }

    /** {@link GroupMembershipOperation#DEFAULT} unless another one was set. */
    public GroupMembershipOperation groupMembershipOperation() {
        return operation;
    }

    /** Sets the longest wait for the broker. Null stands for 30 seconds. */
    public CloseOptions withTimeout(@Nullable Duration newTimeout) {
        timeout = Optional.ofNullable(newTimeout);
        return this;
    }

    /** Sets whether the consumer leaves its group. */
    public CloseOptions withGroupMembershipOperation(GroupMembershipOperation newOperation) {
        operation = Objects.requireNonNull(newOperation, "operation");
        return this;
    }
}
