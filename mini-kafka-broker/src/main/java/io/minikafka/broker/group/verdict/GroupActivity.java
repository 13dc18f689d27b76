package io.minikafka.broker.group.verdict;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.PartitionLag;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the coordinator knows about the consumers of a group at one moment. Times are in ms since the epoch.
 *
 * @param topics those that the members subscribe to, or that their topology names
 * @param commitTimesMs of the last commit in each partition; in an empty group, only of commits after its last member left
 * @param evictions oldest first
 */
public record GroupActivity(
        String groupId,
        long timeMs,
        boolean hasMembers,
        Set<String> topics,
        Map<TopicPartition, Long> commitTimesMs,
        Map<TopicPartition, List<Eviction>> evictions) {
    /** So many evictions from one partition are a problem. */
    public static final int REPEATED_EVICTIONS = 3;

    private static final long RECENT_COMMIT_MS = 60_000;

    /**
     * The owner of a partition has dropped out of the group.
     *
     * @param hangs whether it stopped polling a while ago, and the partition has had no owner since
     */
    public record Eviction(long timeMs, String detail, boolean hangs) {}

    /** Consumers that assign partitions themselves are no members, and show only by their commits. */
    boolean hasConsumer(PartitionLag partition) {
        return hasMembers || timeMs - commitTimeMs(partition) < RECENT_COMMIT_MS;
    }

    /** False for the leftover offsets of a topic that the members no longer read. */
    boolean reads(PartitionLag partition) {
        return !hasMembers || partition.owner.isPresent() || topics.contains(partition.partition.topic());
    }

    long commitTimeMs(PartitionLag partition) {
        return commitTimesMs.getOrDefault(partition.partition, 0L);
    }
}
