package io.minikafka.broker.group.offsets;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Permitted;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.OffsetFetch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Tells clients the committed offsets of topics that they may describe. */
public final class PermittedFetches {
    private PermittedFetches() {}

    /** Has the permitted elements of a request looked up. The others fail alone. */
    public static CompletableFuture<OffsetFetch.Result> fetch(
            Access access,
            OffsetFetch.Request request,
            Function<OffsetFetch.Request, CompletableFuture<OffsetFetch.Result>> fetch) {
        if (!access.allows(AclOperation.DESCRIBE, ResourceType.GROUP, request.groupId)) {
            return CompletableFuture.failedFuture(
                    access.refusal(AclOperation.DESCRIBE, ResourceType.GROUP, request.groupId));
        }
        if (request.partitions.isEmpty()) {
            return fetch.apply(request)
                    .thenApply(result -> new OffsetFetch.Result(result.partitions.stream()
                            .filter(offset ->
                                    access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, offset.partition.topic()))
                            .toList()));
        }
        Permitted<TopicPartition> permitted = access.permitted(
                AclOperation.DESCRIBE, ResourceType.TOPIC, request.partitions.get(), TopicPartition::topic);
        if (permitted.isAll()) {
            return fetch.apply(request);
        }
        OffsetFetch.Request asked =
                new OffsetFetch.Request(request.groupId, Optional.of(permitted.elements()), request.requireStable);
        return fetch.apply(asked)
                .thenApply(result -> new OffsetFetch.Result(permitted.complete(
                        result.partitions,
                        (partition, error) ->
                                new OffsetFetch.Committed(partition, Optional.empty(), -1, "", Optional.of(error)))));
    }
}
