package io.minikafka.broker.cluster;

import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.common.api.DescribeLag;
import io.minikafka.common.api.PartitionLag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Sends one request to each leader. Threads: any. */
public record ClusterLag(PartitionLeaders leaders, Peers peers) implements LeaderLag {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @Override
    public CompletableFuture<List<PartitionLag>> complete(List<PartitionLag> partitions) {
        Map<Integer, List<Integer>> byLeader = new TreeMap<>(); // indexes of partitions
        for (int i = 0; i < partitions.size(); i++) {
            OptionalInt leader = leaders.of(partitions.get(i).partition);
            if (leader.isPresent() && leader.getAsInt() != leaders.brokerId()) {
                byLeader.computeIfAbsent(leader.getAsInt(), id -> new ArrayList<>())
                        .add(i);
            }
        }
        CompletableFuture<List<PartitionLag>> complete = CompletableFuture.completedFuture(new ArrayList<>(partitions));
        for (Map.Entry<Integer, List<Integer>> led : byLeader.entrySet()) {
            List<Integer> indexes = led.getValue();
            CompletableFuture<List<PartitionLag>> answer =
                    ask(led.getKey(), indexes.stream().map(partitions::get).toList());
            complete = complete.thenCombine(answer, (all, some) -> {
                for (int i = 0; i < some.size(); i++) {
                    all.set(indexes.get(i), some.get(i));
                }
                return all;
            });
        }
        return complete;
    }

    private CompletableFuture<List<PartitionLag>> ask(int leader, List<PartitionLag> partitions) {
        return peers.ask(leader, new DescribeLag.Request(partitions), TIMEOUT)
                .handle((answer, failure) -> failure == null && answer.partitions.size() == partitions.size()
                        ? answer.partitions
                        : partitions);
    }
}
