package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.common.api.ShareGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;

/**
 * A heartbeat of a share group's member, of either protocol on the wire.
 *
 * @param memberEpoch 0 joins, -1 leaves
 * @param topics empty if they are those of its last heartbeat
 */
public record ShareHeartbeat(MemberIdentity member, int memberEpoch, Optional<List<String>> topics) {
    public static ShareHeartbeat ofJson(ShareGroupHeartbeat.Request request, String host) {
        return new ShareHeartbeat(
                new MemberIdentity(request.memberId, Optional.empty(), request.clientId, host),
                request.memberEpoch,
                Optional.of(request.subscribedTopics).filter(names -> !names.isEmpty()));
    }

    /** Throws a {@link BrokerException} if a field is not valid. */
    void check() {
        RequestChecks.identity(member);
        topics.ifPresent(RequestChecks::topics);
        if (member.memberId().isBlank()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS, "memberId is blank; allowed: an id that the member chooses");
        }
        if (memberEpoch < MemberHeartbeat.LEAVE) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS, "memberEpoch is " + memberEpoch + "; allowed: -1 or more");
        }
        if (memberEpoch == MemberHeartbeat.JOIN && topics.orElse(List.of()).isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "subscribedTopics is empty; allowed for a member that joins: one topic or more");
        }
    }
}
