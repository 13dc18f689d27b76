package io.minikafka.broker.cluster;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.group.GroupPositions;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.topic.HoldFinder;
import io.minikafka.common.QueueCount;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.ListPositions;
import io.minikafka.common.api.ListPositions.Position;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Asks the group coordinators of a cluster for the positions of their groups. Threads: any. */
public record ClusterPositions(PartitionLeaders leaders, GroupPositions own, Peers peers)
        implements HoldFinder.Coordinators {
    @Override
    public CompletableFuture<ListPositions.Result> ask(int brokerId, ListPositions.Request request) {
        return brokerId == leaders.brokerId()
                ? own.list(request)
                : peers.ask(brokerId, request, HoldFinder.TIMEOUT)
                        .exceptionallyCompose(
                                failure -> BrokerException.of(failure).code() == ErrorCode.METHOD_NOT_FOUND
                                        ? askPreviousRelease(brokerId, request)
                                        : CompletableFuture.failedFuture(failure));
    }

    /** Its groups count as having finished nothing. That keeps finished jobs, and lets retention go on during an upgrade. */
    private CompletableFuture<ListPositions.Result> askPreviousRelease(int brokerId, ListPositions.Request request) {
        List<Position> positions = new ArrayList<>();
        request.replicas.forEach(replica -> positions.add(new Position(replica.id.partition, "", false, 0, -1, -1)));
        return peers.ask(brokerId, new ListGroups.Request(true), HoldFinder.TIMEOUT)
                .thenApply(listed -> new DescribeQueues.Request(shareGroups(listed, request.offsetsPartitions)))
                .thenCompose(describe -> peers.ask(brokerId, describe, HoldFinder.TIMEOUT))
                .thenApply(described -> {
                    for (DescribeQueues.Group queue : described.groups) {
                        if (queue.error
                                .filter(error -> error.code != ErrorCode.GROUP_ID_NOT_FOUND)
                                .isPresent()) {
                            throw queue.error.get().exception();
                        }
                        queue.partitions.forEach(one -> positions.add(new Position(
                                one.partition, queue.groupId, true, 0, -1, one.count(QueueCount.DEAD) > 0 ? 0 : -1)));
                    }
                    return new ListPositions.Result(positions);
                });
    }

    /** A broker does not list the groups of a partition whose leader is changing, so the queues are named in any case. */
    private List<String> shareGroups(ListGroups.Result listed, List<Integer> offsetsPartitions) {
        int count = leaders.partitionCount(TopicNames.CONSUMER_OFFSETS);
        return Stream.concat(
                        listed.groups.stream()
                                .filter(group -> group.type.equals("share"))
                                .map(group -> group.groupId),
                        leaders.metadata().image().groupConfigs().queues().stream()
                                .filter(id -> offsetsPartitions.contains(CoordinatorRuntime.partitionOf(id, count))))
                .distinct()
                .toList();
    }
}
