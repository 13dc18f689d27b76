package io.minikafka.broker.handler;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.QueueJson;
import io.minikafka.broker.group.ShareGroups;
import io.minikafka.broker.group.ShareHeartbeat;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.DeleteShareGroupOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.QueueState;
import io.minikafka.common.api.ShareGroupHeartbeat;
import java.util.concurrent.CompletableFuture;

/** The methods of share groups that their coordinator serves. Loaded with the first request for one. */
final class ShareGroupHandlers {
    private ShareGroupHandlers() {}

    static CompletableFuture<? extends ApiMessage> serve(
            ApiRequest<?> request, Access access, GroupCoordinator groups, GroupLag lag) {
        ShareGroups shares = new ShareGroups(groups);
        return switch (request.method()) {
            case SHARE_GROUP_HEARTBEAT -> {
                ShareGroupHeartbeat.Request heartbeat = (ShareGroupHeartbeat.Request) request;
                yield shares.heartbeat(access, heartbeat.groupId, ShareHeartbeat.ofJson(heartbeat, access.host()));
            }
            case DESCRIBE_QUEUES -> shares.describe(access, ((DescribeQueues.Request) request).groups, lag);
            case DELETE_SHARE_GROUP_OFFSETS -> shares.deleteOffsets(access, (DeleteShareGroupOffsets.Request) request);
            case LOAD_QUEUE, WRITE_QUEUE -> QueueJson.serve((QueueState.Request) request, shares);
            default -> throw new IllegalStateException(request.method() + " is no method of share groups");
        };
    }
}
