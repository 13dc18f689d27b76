package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Brings requests to their groups. Threads: any may call the methods that return a future; the others are for the coordinator's owner. */
final class GroupRequests {
    /** The owner subscribes a member to so many topics, or commits as many offsets, in a few milliseconds. */
    private static final int MANY = 1_000;

    final CoordinatorRuntime<GroupShard> runtime;
    private final LargeRequests large = new LargeRequests();

    GroupRequests(CoordinatorRuntime<GroupShard> runtime) {
        this.runtime = runtime;
    }

    Optional<Group> find(String groupId) {
        return runtime.shard(groupId).find(groupId);
    }

    /**
     * Runs a request on its group, which may be a new one, and answers when what was written is safe.
     *
     * @param elements what the request names. While one with many is served, others like it wait
     */
    <T> CompletableFuture<T> change(
            Access access,
            String groupId,
            int elements,
            Function<Group, CompletableFuture<T>> request,
            Runnable after) {
        Function<Runnable, CompletableFuture<T>> serving = served -> runtime.call(
                access,
                groupId,
                shard -> {
                    try {
                        RequestChecks.groupId(groupId);
                        return shard.change(groupId, request);
                    } finally {
                        served.run();
                    }
                },
                after);
        return elements > MANY ? large.run(serving) : serving.apply(() -> {});
    }

    /** The same for a request that waits for no other member. */
    <T> CompletableFuture<T> apply(Access access, String groupId, int elements, Function<Group, T> request) {
        return change(
                access, groupId, elements, group -> CompletableFuture.completedFuture(request.apply(group)), () -> {});
    }

    /** The same for offset commits and acknowledgements: see {@link CoordinatorRuntime#callAndRelease}. */
    <T> CompletableFuture<T> store(Access access, String groupId, int elements, Function<Group, T> request) {
        if (elements > MANY) {
            return apply(access, groupId, elements, request);
        }
        return runtime.callAndRelease(access, groupId, shard -> {
            RequestChecks.groupId(groupId);
            return CompletableFuture.completedFuture(shard.change(groupId, request));
        });
    }

    DeleteGroups.Deleted delete(String groupId) {
        try {
            RequestChecks.groupId(groupId);
            checkExists(groupId);
            runtime.shard(groupId).change(groupId, group -> {
                group.delete();
                return null;
            });
            return new DeleteGroups.Deleted(groupId, Optional.empty());
        } catch (BrokerException e) {
            return new DeleteGroups.Deleted(groupId, Optional.of(RpcError.of(e)));
        }
    }

    void checkExists(String groupId) {
        if (find(groupId).isEmpty()) {
            throw new BrokerException(ErrorCode.GROUP_ID_NOT_FOUND, "there is no group \"" + groupId + "\"");
        }
    }
}
