package io.minikafka.broker.handler;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupsOfKind;
import io.minikafka.broker.group.OffsetReset;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.offsets.LeaderOffsets;
import io.minikafka.broker.group.offsets.OffsetMove;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.records.OffsetSearch;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.AlterOffsets.Moved;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * {@code alterOffsets}: finds the new offsets in the logs, and has the group coordinator commit them.
 *
 * @param others finds offsets in partitions that this broker does not lead
 */
public record AlterOffsetsHandler(TopicRegistry topics, LeaderOffsets others, GroupCoordinator groups, Offload offload)
        implements Handler<AlterOffsets.Request, AlterOffsets.Result> {
    @Override
    public void handle(AlterOffsets.Request request, Exchange<AlterOffsets.Result> exchange) {
        OffsetSearch search = new OffsetSearch("alterOffsets");
        List<CompletableFuture<OffsetMove>> moves = new ArrayList<>();
        offload.run(exchange, Cost.FEW_RECORDS, () -> alter(request, exchange, search, moves));
    }

    /** @param moves those that were found in earlier turns */
    private void alter(
            AlterOffsets.Request request,
            Exchange<AlterOffsets.Result> exchange,
            OffsetSearch search,
            List<CompletableFuture<OffsetMove>> moves) {
        Access access = exchange.client().access();
        access.require(AclOperation.READ, ResourceType.GROUP, request.groupId);
        search.beginSlice(exchange.client().mayTakeLong());
        while (moves.size() < request.partitions.size()) {
            moves.add(find(access, request.partitions.get(moves.size()), search));
        }
        exchange.replyWith(Futures.allOf(moves)
                .handle((found, failure) -> alter(access, request, moves))
                .thenCompose(altered -> altered));
    }

    private CompletableFuture<OffsetMove> find(Access access, AlterOffsets.Partition asked, OffsetSearch search) {
        return Futures.attempt(() -> {
            access.require(AclOperation.READ, ResourceType.TOPIC, asked.partition.topic());
            return others.find(asked).orElseGet(() -> CompletableFuture.completedFuture(move(access, asked, search)));
        });
    }

    /** @param found all of them completed */
    private CompletableFuture<AlterOffsets.Result> alter(
            Access access, AlterOffsets.Request request, List<CompletableFuture<OffsetMove>> found) {
        List<Optional<Moved>> refused = new ArrayList<>();
        List<OffsetMove> moves = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            try {
                moves.add(found.get(i).join());
                refused.add(Optional.empty());
            } catch (CompletionException e) {
                refused.add(
                        Optional.of(new Moved(request.partitions.get(i).partition, -1, -1, TopicHandlers.error(e))));
            }
        }
        Function<Boolean, CompletableFuture<AlterOffsets.Result>> run = dryRun -> commit(access, request, dryRun, moves)
                .thenApply(moved -> new AlterOffsets.Result(inOrder(refused, moved.iterator())));
        if (request.dryRun || request.partitions.stream().allMatch(one -> one.oldOffset.isEmpty())) {
            return run.apply(request.dryRun);
        }
        return run.apply(true).thenCompose(planned -> {
            planned.partitions.forEach(one -> RpcError.throwIf(one.error));
            return run.apply(false);
        });
    }

    private CompletableFuture<List<Moved>> commit(
            Access access, AlterOffsets.Request request, boolean dryRun, List<OffsetMove> moves) {
        boolean purges = request.partitions.stream().anyMatch(one -> one.to.kind == OffsetTarget.Kind.PURGE);
        if (request.share || purges) {
            OffsetReset reset = new OffsetReset(access.host(), dryRun, purges, moves);
            return new GroupsOfKind(groups, GroupType.SHARE).alterOffsets(access, request.groupId, reset);
        }
        return groups.alterOffsets(access, request.groupId, dryRun, moves);
    }

    private OffsetMove move(Access access, AlterOffsets.Partition asked, OffsetSearch search) {
        Partition partition = topics.partition(access, AclOperation.READ, asked.partition);
        partition.requireInService();
        int epoch = partition.leaderEpoch();
        long logStart = partition.logStartOffset();
        long logEnd = partition.latestOffset(IsolationLevel.READ_UNCOMMITTED);
        long value = switch (asked.to.kind) {
            case EARLIEST -> partition.records().earliestOffset();
            case LATEST, PURGE -> logEnd;
            case TIME ->
                search.firstAt(partition, asked.to.value, IsolationLevel.READ_UNCOMMITTED)
                        .map(TimestampOffset::offset)
                        .orElse(logEnd);
            case OFFSET, SHIFT -> asked.to.value;
        };
        return OffsetMove.of(asked, partition.topicId(), epoch, logStart, logEnd, value);
    }

    /** Merges the refused elements with the others, in the order of the request. */
    private static List<Moved> inOrder(List<Optional<Moved>> refused, Iterator<Moved> moved) {
        return refused.stream().map(element -> element.orElseGet(moved::next)).toList();
    }
}
