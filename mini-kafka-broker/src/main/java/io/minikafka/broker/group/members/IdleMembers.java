package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.store.GroupMetadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/**
 * Describes a classic or consumer group without members, so that such a group needs no object of its own for them. It serves no request:
 * {@code Group.activate} replaces it first.
 */
public enum IdleMembers implements NoMembers {
    CLASSIC,
    CONSUMER;

    public static IdleMembers of(GroupMetadata metadata) {
        return metadata.classicType().isPresent() ? CLASSIC : CONSUMER;
    }

    @Override
    public GroupType type() {
        return this == CLASSIC ? GroupType.CLASSIC : GroupType.CONSUMER;
    }

    @Override
    public void close(BrokerException reason) {}

    @Override
    public List<LeavingMember.Result> leave(List<LeavingMember> leaving) {
        throw notActivated();
    }

    @Override
    public BrokerException refusal(ErrorCode code) {
        throw notActivated();
    }

    private static IllegalStateException notActivated() {
        return new IllegalStateException("a request has reached a group that was not activated");
    }
}
