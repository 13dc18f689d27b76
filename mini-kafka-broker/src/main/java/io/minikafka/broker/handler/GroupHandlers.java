package io.minikafka.broker.handler;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.offsets.LeaderOffsets;
import io.minikafka.broker.group.offsets.RedriveCommits;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.Redrive;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeLag;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The methods of groups and their offsets.
 *
 * @param allCoordinated whether each group has a working coordinator, as far as this broker knows
 */
public record GroupHandlers(
        GroupCoordinator groups,
        GroupLag lag,
        TopicRegistry topics,
        LeaderOffsets otherOffsets,
        BooleanSupplier allCoordinated)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<ConsumerGroupHeartbeat.Request, ConsumerGroupHeartbeat.Result> heartbeat =
                (request, exchange) -> exchange.replyWith(groups.heartbeat(request, exchange.client()));
        Handler<OffsetCommit.Request, OffsetCommit.Result> commit = (request, exchange) -> exchange.replyWith(
                groups.commit(exchange.client().access(), request, Optional.empty(), exchange.earlyRelease()));
        dispatcher
                .with(ApiMethod.CONSUMER_GROUP_HEARTBEAT, heartbeat)
                .with(ApiMethod.OFFSET_COMMIT, commit)
                .with(ApiMethod.OFFSET_FETCH, Handler.<OffsetFetch.Request, OffsetFetch.Result>of(this::fetch))
                .with(ApiMethod.LIST_GROUPS, Handler.of(this::list))
                .with(
                        ApiMethod.DESCRIBE_GROUPS,
                        Handler.<DescribeGroups.Request, DescribeGroups.Result>of(lag::describe))
                .with(ApiMethod.DESCRIBE_LAG, Handler.<DescribeLag.Request, DescribeLag.Result>of(lag::describe))
                .with(ApiMethod.DELETE_GROUPS, Handler.of(groups::delete))
                .with(ApiMethod.DELETE_OFFSETS, Handler.of(groups::deleteOffsets))
                .with(
                        ApiMethod.ALTER_OFFSETS,
                        new AlterOffsetsHandler(topics, otherOffsets, groups, dispatcher.offload()));
    }

    private CompletableFuture<ListGroups.Result> list(Access access, ListGroups.Request request) {
        if (request.requireAll && !allCoordinated.getAsBoolean()) {
            throw new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "some groups have no working coordinator");
        }
        return groups.list(access);
    }

    private CompletableFuture<OffsetFetch.Result> fetch(Access access, OffsetFetch.Request request) {
        CompletableFuture<OffsetFetch.Result> fetched = groups.fetch(access, request);
        return request.groupId.endsWith(Redrive.SUFFIX)
                ? fetched.thenApply(result -> RedriveCommits.withoutUnknownList(request, result))
                : fetched;
    }
}
