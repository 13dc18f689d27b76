package io.minikafka.broker.cluster;

import io.minikafka.broker.group.offsets.LeaderOffsets;
import io.minikafka.broker.group.offsets.OffsetMove;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** Asks the leader of the partition. Threads: any. */
public record ClusterOffsets(PartitionLeaders leaders, Peers peers) implements LeaderOffsets {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public Optional<CompletableFuture<OffsetMove>> find(AlterOffsets.Partition asked) {
        OptionalInt leader = leaders.of(asked.partition);
        return leader.isEmpty() || leader.getAsInt() == leaders.brokerId()
                ? Optional.empty()
                : Optional.of(find(asked, leader.getAsInt()));
    }

    private CompletableFuture<OffsetMove> find(AlterOffsets.Partition asked, int leader) {
        int epoch = leaders.leaderEpoch(asked.partition);
        CompletableFuture<ListOffsets.Found> start = ask(leader, asked.partition, ListOffsets.EARLIEST);
        CompletableFuture<ListOffsets.Found> end = ask(leader, asked.partition, ListOffsets.LATEST);
        CompletableFuture<Long> value = switch (asked.to.kind) {
            case EARLIEST -> start.thenApply(found -> found.offset);
            case LATEST, PURGE -> end.thenApply(found -> found.offset);
            case TIME ->
                ask(leader, asked.partition, asked.to.value)
                        .thenApply(
                                found -> found.offset < 0 ? Long.MAX_VALUE : found.offset); // no later record: the end
            case OFFSET, SHIFT -> CompletableFuture.completedFuture(asked.to.value);
        };
        return start.thenCombine(
                        end,
                        (first, last) -> value.thenApply(offset -> OffsetMove.of(
                                asked, first.topicId.orElseThrow(), epoch, first.offset, last.offset, offset)))
                .thenCompose(move -> move);
    }

    private CompletableFuture<ListOffsets.Found> ask(int leader, TopicPartition partition, long timestamp) {
        ListOffsets.Partition element = new ListOffsets.Partition(partition, Optional.empty(), timestamp);
        return peers.ask(leader, new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, List.of(element)), TIMEOUT)
                .thenApply(result -> {
                    ListOffsets.Found found = result.partitions.get(0);
                    RpcError.throwIf(found.error);
                    return found;
                });
    }
}
