package io.minikafka.broker.group.model;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListPositions;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The stored positions of a group that commits no offsets, as in a share group. On the coordinator's owner only. */
public interface StartOffsets {

    /** The start offsets in the existing partitions in which the group has begun to read. */
    Map<TopicPartition, GroupOffset> begun();

    /** The existing topics for which the group has state. */
    Set<String> topics();

    /** States which records of this replica the group holds. */
    ListPositions.Position positionIn(ListPositions.Replica replica);

    /** Stores the start offsets that a mirror has found at its source. Their memory is charged to {@code host}. */
    void copy(List<OffsetChange> changes, String host);

    void removeTopics(Set<String> names);

    /** Whether nothing is stored for any partition. */
    boolean isEmpty();

    /** When a position was last stored; 0 if that was before the coordinator has loaded the group. */
    long lastStoredMs();
}
