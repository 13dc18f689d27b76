package io.minikafka.broker.cluster;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.group.QueueJson;
import io.minikafka.broker.group.QueueStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the broker that coordinates the group. Threads: any.
 *
 * @param own the coordinator of this broker
 */
public record ClusterQueueStore(PartitionLeaders leaders, Peers peers, QueueStore own) implements QueueStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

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

    /** This broker if there is none now: its coordinator says why. */
    private int coordinator(String group) {
        int count = leaders.partitionCount(TopicNames.CONSUMER_OFFSETS);
        return count == 0
                ? leaders.brokerId()
                : leaders.of(new TopicPartition(
                                TopicNames.CONSUMER_OFFSETS, CoordinatorRuntime.partitionOf(group, count)))
                        .orElse(leaders.brokerId());
    }
}
