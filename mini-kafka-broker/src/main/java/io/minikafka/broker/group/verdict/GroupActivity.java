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
 * @param left the topics with offsets that the members do not read, or that the last ones did not
 * @param abandoned the topics in which the group has been idle for seven days
 * @param commitTimesMs of the last commit in each partition; in an empty group, only of commits after its last member left.
 *     It is 0 for a reset, which is no sign of a consumer
 * @param departures oldest first
 */
public record GroupActivity(
        String groupId,
        long timeMs,
        boolean hasMembers,
        boolean usesConsumerProtocol,
        Set<String> topics,
        Set<String> left,
        Set<String> abandoned,
        Map<TopicPartition, Long> commitTimesMs,
        Map<TopicPartition, List<Departure>> departures) {
    private static final long RECENT_COMMIT_MS = 60_000;

    /** Consumers that assign partitions themselves are no members, and show only by their commits. */
    public boolean hasConsumer(PartitionLag partition) {
        return hasMembers || timeMs - commitTimeMs(partition) < RECENT_COMMIT_MS;
    }

    /** False for the leftover offsets of a topic that the members no longer read. */
    boolean reads(PartitionLag partition) {
        String topic = partition.partition.topic();
        return hasMembers ? partition.owner.isPresent() || topics.contains(topic) : !left.contains(topic);
    }

    boolean hasAbandoned(PartitionLag partition) {
        return abandoned.contains(partition.partition.topic());
    }

    /** Whether somebody expects the group to catch up, so that its lag deserves an alert. */
    public boolean isExpectedToRead(PartitionLag partition) {
        return !left.contains(partition.partition.topic()) && !hasAbandoned(partition);
    }

    /** Whether an offset was reset, or committed from outside, after the last member left. */
    boolean hasOutsideCommit() {
        return !hasMembers && !commitTimesMs.isEmpty();
    }

    long commitTimeMs(PartitionLag partition) {
        return commitTimesMs.getOrDefault(partition.partition, 0L);
    }

    List<Departure> departuresFrom(PartitionLag partition) {
        return departures.getOrDefault(partition.partition, List.of());
    }
}
