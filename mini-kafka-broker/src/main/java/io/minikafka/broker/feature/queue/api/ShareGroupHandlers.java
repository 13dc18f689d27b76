package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.JobCounts;
import io.minikafka.broker.feature.queue.group.QueueJson;
import io.minikafka.broker.feature.queue.group.ShareGroups;
import io.minikafka.broker.feature.queue.group.ShareHeartbeat;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.CountJobs;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.QueueState;
import io.minikafka.common.api.ShareGroupHeartbeat;

/** The methods of share groups that their coordinator serves, and the one with which it asks the leaders for counts. */
public record ShareGroupHandlers(ShareGroups groups, GroupLag lag, JobCounts jobs) implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<ShareGroupHeartbeat.Request, ConsumerGroupHeartbeat.Result> heartbeat = Handler.of((access, request) ->
                groups.heartbeat(access, request.groupId, ShareHeartbeat.ofJson(request, access.host())));
        Handler<DescribeQueues.Request, DescribeQueues.Result> describe = Handler.of((access, request) ->
                groups.describe(access, request.groups, lag).thenCompose(jobs::corrected));
        Handler<QueueState.Request, QueueState.Fields> state =
                Handler.of((access, request) -> QueueJson.serve(request, groups));
        Handler<CountJobs.Request, CountJobs.Result> count = Handler.of((access, request) -> jobs.count(request));
        dispatcher
                .with(ApiMethod.COUNT_JOBS, count)
                .with(ApiMethod.SHARE_GROUP_HEARTBEAT, heartbeat)
                .with(ApiMethod.DESCRIBE_QUEUES, describe)
                .with(ApiMethod.DELETE_SHARE_GROUP_OFFSETS, Handler.of(groups::deleteOffsets))
                .with(ApiMethod.LOAD_QUEUE, state)
                .with(ApiMethod.WRITE_QUEUE, state);
    }
}
