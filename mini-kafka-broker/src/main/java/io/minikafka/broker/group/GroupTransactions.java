package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;

/** The offsets that groups commit in transactions. Threads: as {@link GroupCoordinator}. */
public final class GroupTransactions {
    private final CoordinatorRuntime<GroupShard> runtime;
    private final AtomicLongArray ends = new AtomicLongArray(1024); // ended transactions; the owner counts them

    GroupTransactions(CoordinatorRuntime<GroupShard> runtime) {
        this.runtime = runtime;
    }

    /** To be taken before the transaction's coordinator is asked, for {@link #commit}. Some producers share a number, so a change proves nothing. */
    public long guard(long producerId) {
        return ends.get(slot(producerId));
    }

    /**
     * Adds offsets to a transaction, which its coordinator has confirmed. They count when it is committed.
     *
     * @param guard what {@link #guard} gave before. Fails with CONCURRENT_TRANSACTIONS if the transaction may have
     *     ended since then
     * @param withoutGroup as for {@link GroupCoordinator#commit}
     */
    public CompletableFuture<OffsetCommit.Result> commit(
            Access access,
            OffsetCommit.Request request,
            long producerId,
            short producerEpoch,
            long guard,
            Optional<ErrorCode> withoutGroup) {
        return runtime.call(access, request.groupId, shard -> {
            RequestChecks.groupId(request.groupId);
            if (guard(producerId) != guard) {
                throw new BrokerException(
                        ErrorCode.CONCURRENT_TRANSACTIONS,
                        "the transaction of producer " + producerId
                                + " has ended before it could commit offsets of group " + request.groupId);
            }
            return CompletableFuture.completedFuture(
                    shard.commitInTransaction(access.host(), request, producerId, producerEpoch, withoutGroup));
        });
    }

    /** Ends a transaction in all groups of a partition of {@code __consumer_offsets}, in place of a marker in its log. */
    public CompletableFuture<Void> end(int partition, TransactionMarker marker) {
        return runtime.call(partition, shard -> end(shard, marker));
    }

    /** The same, unless this transaction has ended or has got other offsets meanwhile. */
    public CompletableFuture<Void> end(int partition, OpenTransaction open, TransactionMarker marker) {
        return runtime.call(
                partition,
                shard -> shard.openTransactions(Duration.ZERO).contains(open)
                        ? end(shard, marker)
                        : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> end(GroupShard shard, TransactionMarker marker) {
        ends.incrementAndGet(slot(marker.producerId()));
        shard.endTransaction(marker);
        return CompletableFuture.completedFuture(null);
    }

    /** The transactions that have had offsets for this time or longer, by partition of {@code __consumer_offsets}. */
    public CompletableFuture<Map<Integer, List<OpenTransaction>>> open(Duration atLeast) {
        return runtime.call(() -> {
            Map<Integer, List<OpenTransaction>> open = new HashMap<>();
            runtime.loadedShards().forEach((partition, shard) -> open.put(partition, shard.openTransactions(atLeast)));
            return open;
        });
    }

    /** The same for a client: none if it may not read that topic. */
    public CompletableFuture<Map<Integer, List<OpenTransaction>>> open(Access access) {
        return access.allows(AclOperation.READ, ResourceType.TOPIC, TopicNames.CONSUMER_OFFSETS)
                ? open(Duration.ZERO)
                : CompletableFuture.completedFuture(Map.of());
    }

    private int slot(long producerId) {
        return Math.floorMod(producerId, ends.length());
    }
}
