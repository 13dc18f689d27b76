package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.StateLayout;
import io.minikafka.broker.feature.streams.core.TaskHomes;
import io.minikafka.broker.group.members.MembersOfKind;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.common.api.DescribeGroups;
import java.util.Optional;

/** A streams group: {@link StreamsMembers} while it has members, and otherwise an {@link IdleStreamsGroup}. */
public interface StreamsGroup extends MembersOfKind {
    StreamsView view();

    StateLayout layout();

    TaskHomes homes();

    @Override
    default GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    default Optional<DescribeGroups.Streams> streams() {
        return Optional.of(view().inJson());
    }
}
