package io.minikafka.broker.feature.queue;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.feature.queue.group.QueueJson;
import io.minikafka.broker.feature.queue.group.QueueStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Asks the broker that coordinates the group. Threads: any.
 *
 * @param own the coordinator of this broker
 */
record ClusterQueueStore(PartitionLeaders leaders, Peers peers, QueueStore own) implements QueueStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The coordinator asks the leaders of the partitions before it answers. */
    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public CompletableFuture<Loaded> loadPart(Load load) {
        int coordinator = coordinator(load.group());
        return coordinator == leaders.brokerId()
                ? own.loadPart(load)
                : peers.ask(coordinator, QueueJson.request(load), TIMEOUT).thenApply(QueueJson::loaded);
    }

    @Override
    public CompletableFuture<Written> write(String group, List<Write> writes) {
        int coordinator = coordinator(group);
        return coordinator == leaders.brokerId()
                ? own.write(group, writes)
                : peers.ask(coordinator, QueueJson.request(group, writes), TIMEOUT)
                        .thenApply(QueueJson::written);
    }

    @Override
    public CompletableFuture<Set<String>> topics(String group) {
        int coordinator = coordinator(group);
        return coordinator == leaders.brokerId()
                ? own.topics(group)
                : peers.ask(coordinator, new DescribeQueues.Request(List.of(group)), DESCRIBE_TIMEOUT)
                        .thenApply(result -> topicsOf(result.groups.get(0)));
    }

    private static Set<String> topicsOf(DescribeQueues.Group queue) {
        RpcError.throwIf(queue.error.filter(error -> error.code != ErrorCode.GROUP_ID_NOT_FOUND));
        return queue.partitions.stream().map(one -> one.partition.topic()).collect(Collectors.toSet());
    }

    /** Returns the id of the group's coordinator. If there is none, it returns this broker, whose coordinator reports the error. */
    private int coordinator(String group) {
        return CoordinatorRuntime.coordinatorOf(leaders, TopicNames.CONSUMER_OFFSETS, group)
                .orElse(leaders.brokerId());
    }
}
