package io.minikafka.broker.handler;

import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.EachElement;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.LogDirs;
import io.minikafka.broker.topic.PartitionLosses;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.DescribeHolds;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.rpc.Futures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods about the logs on disk: {@code deleteRecords}, {@code describeHolds}, {@code describeLogDirs} and {@code dismissLosses}. */
public record LogHandlers(RetentionManager retention, LogDirs logDirs, PartitionLosses losses, TopicRegistry topics)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Offload offload = dispatcher.offload();
        Handler<DescribeLogDirs.Request, DescribeLogDirs.Result> describe = (request, exchange) -> offload.replyWith(
                exchange,
                logDirs.disk(exchange.client().access()),
                disk -> logDirs.describe(exchange.client().access(), request.topics, disk));
        dispatcher
                .with(ApiMethod.DELETE_RECORDS, Handler.of(this::deleteRecords))
                .with(
                        ApiMethod.DESCRIBE_HOLDS,
                        Handler.<DescribeHolds.Request, DescribeHolds.Result>of(
                                (access, request) -> retention.describeHolds(access, request.partitions)))
                .with(ApiMethod.DESCRIBE_LOG_DIRS, describe)
                .with(ApiMethod.DISMISS_LOSSES, Handler.ofRequest(losses::dismiss));
    }

    private CompletableFuture<DeleteRecords.Result> deleteRecords(Access access, DeleteRecords.Request request) {
        return EachElement.all(request.partitions, element -> deleteRecordsOf(access, element))
                .thenApply(DeleteRecords.Result::new);
    }

    private CompletableFuture<DeleteRecords.Deleted> deleteRecordsOf(Access access, DeleteRecords.Partition element) {
        String topic = element.partition.topic();
        CompletableFuture<Long> deleted = Futures.attempt(() -> {
            TopicNames.checkNotInternal(topic, topics.topicId(topic).orElse(""), "delete records of");
            return retention.deleteRecords(access, element.partition, element.topicId, element.offset);
        });
        return deleted.handle((start, failure) -> failure == null
                ? new DeleteRecords.Deleted(element.partition, start, Optional.empty())
                : new DeleteRecords.Deleted(element.partition, -1, TopicHandlers.error(failure)));
    }
}
