package io.minikafka.admin;

import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Optional;

/** One partition of all topics that a subtopology reads. Immutable. */
public final class StreamsTask {
    private final String taskId;
    private final int partition;
    private final Optional<String> memberId;
    private final Optional<String> processId;
    private final List<String> standbyProcessIds;
    private final long lag;
    private final boolean lagUnknown;

    StreamsTask(String subtopologyId, DescribeGroups.Task task) {
        this.taskId = subtopologyId + "_" + task.partition;
        this.partition = task.partition;
        this.memberId = task.memberId;
        this.processId = task.processId;
        this.standbyProcessIds = task.standbyProcessIds;
        this.lag = task.lag;
        this.lagUnknown = task.lagUnknown;
    }

    /** As in the log of the application: {@code 1_3} is partition 3 of subtopology 1. */
    public String taskId() {
        return taskId;
    }

    public int partition() {
        return partition;
    }

    /** The member that has the active task; empty while it is not assigned. */
    public Optional<String> memberId() {
        return memberId;
    }

    /** The process that has the active task; empty while it is not assigned. */
    public Optional<String> processId() {
        return processId;
    }

    public List<String> standbyProcessIds() {
        return standbyProcessIds;
    }

    /** The number of records that are not committed, in all its partitions. */
    public long lag() {
        return lag;
    }

    /** Whether {@link #lag} lacks a partition whose lag is unknown. */
    public boolean isLagUnknown() {
        return lagUnknown;
    }

    @Override
    public String toString() {
        return taskId + ", lag " + (lagUnknown ? "unknown" : lag);
    }
}
