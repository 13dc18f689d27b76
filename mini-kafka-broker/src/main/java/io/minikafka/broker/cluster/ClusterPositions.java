package io.minikafka.broker.cluster;

import io.minikafka.broker.group.GroupPositions;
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

/** Asks the group coordinators of a cluster for the positions of their groups. Threads: any. */
public record ClusterPositions(int ownId, GroupPositions own, Peers peers) implements HoldFinder.Coordinators {
    @Override
    public CompletableFuture<ListPositions.Result> ask(int brokerId, ListPositions.Request request) {
        return brokerId == ownId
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
        return peers.ask(brokerId, new ListGroups.Request(false), HoldFinder.TIMEOUT)
                .thenApply(listed -> listed.groups.stream()
                        .filter(group -> group.type.equals("share"))
                        .map(group -> group.groupId)
                        .toList())
                .thenCompose(ids -> peers.ask(brokerId, new DescribeQueues.Request(ids), HoldFinder.TIMEOUT))
                .thenApply(described -> {
                    for (DescribeQueues.Group queue : described.groups) {
                        if (queue.error.isPresent()) {
                            throw queue.error.get().exception();
                        }
                        queue.partitions.forEach(one -> positions.add(new Position(
                                one.partition, queue.groupId, true, 0, -1, one.count(QueueCount.DEAD) > 0 ? 0 : -1)));
                    }
                    return new ListPositions.Result(positions);
                });
    }
}
