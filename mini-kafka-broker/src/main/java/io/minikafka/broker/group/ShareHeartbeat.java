package io.minikafka.broker.group;

import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.common.api.ShareGroupHeartbeat;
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
}
