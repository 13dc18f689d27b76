package io.minikafka.broker.group.assignor;

import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Decides which member is to own which partition. A pure function: the same input gives the same result.
 *
 * <p>Every partition of a subscribed topic is assigned to exactly one of its subscribers.
 */
public interface Assignor {
    /** The name under which members ask for it. */
    String name();

    /** The partitions of each member; an empty set for a member that gets none. */
    Map<String, SortedSet<TopicPartition>> assign(Input input);

    /** A member and the topics that it subscribes to. Some of them may not exist. */
    record Candidate(String memberId, Optional<String> instanceId, Set<String> topics) {}

    /** The member that owns a partition already, or was to get it. */
    record Claim(String memberId, Strength strength) {}

    /** How strong a {@link Claim} is, the weakest first. */
    enum Strength {
        /** The member still owns it but has been asked to revoke it. */
        PENDING_REVOCATION(1),
        /** The member was to get it and still waits for it. */
        PLANNED(2),
        /** The member owns it. */
        ASSIGNED(3);

        /** The cost of moving the partition nevertheless. */
        final int cost;

        Strength(int cost) {
            this.cost = cost;
        }
    }

    /**
     * The input of an assignment.
     *
     * @param partitionCounts of topics that exist
     * @param claims at most one for each partition; claims of unknown members or partitions are ignored
     */
    record Input(
            List<Candidate> members, SortedMap<String, Integer> partitionCounts, Map<TopicPartition, Claim> claims) {}
}
