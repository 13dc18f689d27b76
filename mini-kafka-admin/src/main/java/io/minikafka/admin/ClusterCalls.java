package io.minikafka.admin;

import static io.minikafka.admin.TopicCalls.outcomes;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ElectLeaders;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.common.api.RemoveBroker;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The requests about the brokers of a cluster and what they lead. Any broker passes them on. For any thread. */
final class ClusterCalls {
    private final AdminCalls calls;

    ClusterCalls(AdminCalls calls) {
        this.calls = calls;
    }

    AdminResults<TopicPartition, Void> electLeaders(Collection<TopicPartition> partitions) {
        Map<TopicPartition, TopicPartition> elements = new LinkedHashMap<>();
        partitions.forEach(partition -> elements.put(partition, partition));
        return Batch.start(
                calls,
                "electing leaders of " + partitions,
                elements,
                batch -> calls.send(new ElectLeaders.Request(batch))
                        .thenApply(result -> outcomes(result.partitions, outcome -> outcome.error)));
    }

    AdminResults<TopicPartition, Void> reassign(Map<TopicPartition, List<Integer>> replicas) {
        Map<TopicPartition, ReassignPartitions.Partition> elements = new LinkedHashMap<>();
        replicas.forEach(
                (partition, brokers) -> elements.put(partition, new ReassignPartitions.Partition(partition, brokers)));
        return Batch.start(
                calls,
                "moving " + replicas.keySet(),
                elements,
                batch -> calls.send(new ReassignPartitions.Request(batch))
                        .thenApply(result -> outcomes(result.partitions, outcome -> outcome.error)));
    }

    CompletableFuture<Void> unregister(int brokerId) {
        return calls.call(
                        "removing broker " + brokerId, new RemoveBroker.Request(brokerId).withRequireOtherCopies(true))
                .thenApply(result -> null);
    }
}
