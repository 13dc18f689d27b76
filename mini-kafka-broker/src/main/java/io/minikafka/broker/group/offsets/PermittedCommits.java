package io.minikafka.broker.group.offsets;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Permitted;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lets clients commit offsets of topics that they may read. */
public final class PermittedCommits {
    private PermittedCommits() {}

    /**
     * Has the permitted elements of a request committed. The others fail alone.
     *
     * @throws BrokerException GROUP_AUTHORIZATION_FAILED
     */
    public static CompletableFuture<OffsetCommit.Result> commit(
            Access access,
            OffsetCommit.Request request,
            Function<OffsetCommit.Request, CompletableFuture<OffsetCommit.Result>> commit) {
        access.require(AclOperation.READ, ResourceType.GROUP, request.groupId);
        Permitted<OffsetCommit.Partition> permitted = access.permitted(
                AclOperation.READ, ResourceType.TOPIC, request.partitions, element -> element.partition.topic());
        CompletableFuture<OffsetCommit.Result> committed = permitted.isNothing()
                ? CompletableFuture.completedFuture(new OffsetCommit.Result(List.of()))
                : commit.apply(permitted.isAll() ? request : request.withPartitions(permitted.elements()));
        return permitted.isAll()
                ? committed
                : committed.thenApply(result -> new OffsetCommit.Result(permitted.complete(
                        result.partitions,
                        (element, error) -> new OffsetCommit.Committed(element.partition, Optional.of(error)))));
    }
}
