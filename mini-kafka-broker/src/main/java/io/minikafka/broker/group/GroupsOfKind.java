package io.minikafka.broker.group;

import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Permitted;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Brings the requests of a feature to its groups. It has no state, so whoever needs one creates it.
 *
 * <p>Threads: as for the {@link GroupCoordinator}. The functions that callers pass run on its owner.
 */
public final class GroupsOfKind {

    private final GroupCoordinator groups;
    private final GroupKind<?> kind;

    public GroupsOfKind(GroupCoordinator groups, GroupType type) {
        this.groups = groups;
        this.kind = groups.kind(type);
    }

    /**
     * Runs a request on its group, and completes when its writes are safe. The caller checks the permissions.
     *
     * @param elements the number of topics or partitions that the request names
     * @param request gets the group with this id, which may be new or of another kind
     */
    public <T> CompletableFuture<T> change(Access access, String groupId, int elements, Function<Group, T> request) {
        return groups.requests.apply(access, groupId, elements, request);
    }

    /** The same for a frequent write of the broker itself. The future may complete on the thread that syncs the log. */
    public <T> CompletableFuture<T> store(String groupId, Function<Group, T> request) {
        return groups.requests.store(Access.BROKER, groupId, 0, request);
    }

    /** As {@link GroupCoordinator#alterOffsets}, but the group has to be new or of this kind, which has start offsets. */
    public CompletableFuture<List<AlterOffsets.Moved>> alterOffsets(Access access, String groupId, OffsetReset reset) {
        RequestChecks.membership(access, groupId);
        return change(
                access,
                groupId,
                reset.moves().size(),
                group -> ((GroupKind.WithStartOffsets<?>) kind).alterOffsets(group, reset));
    }

    /**
     * Describes groups, in the order of {@code groupIds}.
     *
     * @param elements counts the members and partitions of a view, which are limited for one response
     * @param refused describes a group that is forbidden, missing, of another kind, or beyond that limit
     */
    public <V> CompletableFuture<List<V>> describe(
            Access access,
            List<String> groupIds,
            Function<Group, V> view,
            ToIntFunction<V> elements,
            BiFunction<String, RpcError, V> refused) {
        Permitted<String> permitted =
                access.permitted(AclOperation.DESCRIBE, ResourceType.GROUP, groupIds, groupId -> groupId);
        DescribedGroups describing = new DescribedGroups(access, groups.requests::find);
        return groups.requests
                .runtime
                .callEach(access, permitted.elements(), id -> describing.ofKind(id, kind, view, elements, refused))
                .thenApply(views -> permitted.complete(views, refused));
    }
}
