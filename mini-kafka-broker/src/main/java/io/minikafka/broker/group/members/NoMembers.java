package io.minikafka.broker.group.members;

import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.common.TopicPartition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/** How a group of any type describes itself while it has no members. */
public interface NoMembers extends MembersOfKind {
    @Override
    default GroupState state() {
        return GroupState.EMPTY;
    }

    @Override
    default int size() {
        return 0;
    }

    @Override
    default Optional<String> protocol() {
        return Optional.empty();
    }

    @Override
    default List<GroupDescription.Member> described() {
        return List.of();
    }

    @Override
    default Map<TopicPartition, String> owners() {
        return Map.of();
    }

    @Override
    default SortedSet<String> subscribedTopics() {
        return Collections.emptySortedSet();
    }
}
