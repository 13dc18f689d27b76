package io.minikafka.broker.group;

import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.StartOffsets;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListPositions;
import io.minikafka.common.api.ListPositions.Position;
import io.minikafka.common.api.ListPositions.Replica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Serves {@code listPositions} from settled state. A group reads a topic if it has a position in one of its partitions, or a member
 * that subscribes to it. It needs all records of a partition in which it has no position.
 *
 * <p>Threads: as for the coordinator.
 */
public record GroupPositions(GroupCoordinator groups) {

    public CompletableFuture<ListPositions.Result> list(ListPositions.Request request) {
        CompletableFuture<List<Position>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (int partition : request.offsetsPartitions) { // one after the other, so that other requests have their turn
            all = all.thenCompose(found -> groups.requests.runtime.call(partition, shard -> {
                found.addAll(of(shard, request.replicas));
                return CompletableFuture.completedFuture(found);
            }));
        }
        return all.thenApply(ListPositions.Result::new);
    }

    private static List<Position> of(GroupShard shard, List<Replica> replicas) {
        Map<String, List<Replica>> asked = byTopic(replicas);
        Map<String, List<Replica>> unheld = byTopic(replicas); // without those in which no commit can be lower
        Map<TopicPartition, Position> lowest = new HashMap<>();
        List<Position> positions = new ArrayList<>();
        for (Group group : shard.all()) {
            Optional<StartOffsets> starts = group.members().startOffsets();
            for (String topic : topicsOf(group)) {
                if (starts.isPresent()) {
                    asked.getOrDefault(topic, List.of())
                            .forEach(replica -> positions.add(starts.get().positionIn(replica)));
                } else if (unheld.containsKey(topic)) {
                    unheld.get(topic).removeIf(replica -> {
                        Position commit = commit(group, replica);
                        lowest.merge(
                                commit.partition, commit, (one, other) -> one.offset <= other.offset ? one : other);
                        return commit.offset <= replica.logStartOffset;
                    });
                }
            }
        }
        positions.addAll(lowest.values());
        return positions;
    }

    private static Map<String, List<Replica>> byTopic(List<Replica> replicas) {
        return replicas.stream()
                .collect(Collectors.groupingBy(
                        replica -> replica.id.partition.topic(), Collectors.toCollection(ArrayList::new)));
    }

    private static Set<String> topicsOf(Group group) {
        Set<String> topics = new HashSet<>(group.members().subscribedTopics());
        group.members().startOffsets().ifPresent(starts -> topics.addAll(starts.topics()));
        group.offsets().partitions().forEach(partition -> topics.add(partition.topic()));
        if (CopyGroup.isId(group.id())) { // it has offsets in its target, but does not read it
            topics.removeIf(topic -> group.id().startsWith(CopyGroup.id("", topic)));
        }
        return topics;
    }

    private static Position commit(Group group, Replica replica) {
        long offset = group.offsets()
                .of(replica.id.partition)
                .filter(commit -> commit.topicId().equals(replica.id.topicId))
                .map(CommittedOffset::offset)
                .orElse(0L);
        return new Position(replica.id.partition, group.id(), false, offset, -1, -1);
    }
}
