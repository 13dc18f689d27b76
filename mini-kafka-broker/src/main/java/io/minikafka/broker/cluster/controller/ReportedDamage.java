package io.minikafka.broker.cluster.controller;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokerHeartbeat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The replicas that wait for a repair, or those that are offline. The controller sends both to all brokers in its answers to
 * heartbeats. Immutable.
 */
public record ReportedDamage(Map<Integer, Set<TopicPartition>> byBroker) {
    public static final ReportedDamage NONE = new ReportedDamage(Map.of());

    public static ReportedDamage of(List<BrokerHeartbeat.Damaged> sent) {
        Map<Integer, Set<TopicPartition>> byBroker = new TreeMap<>();
        sent.forEach(broker -> byBroker.put(broker.brokerId, Set.copyOf(broker.partitions)));
        return new ReportedDamage(byBroker);
    }

    public List<BrokerHeartbeat.Damaged> toSend() {
        return byBroker.entrySet().stream()
                .map(broker -> new BrokerHeartbeat.Damaged(
                        broker.getKey(), broker.getValue().stream().sorted().toList()))
                .toList();
    }

    public boolean has(int broker, TopicPartition partition) {
        return byBroker.getOrDefault(broker, Set.of()).contains(partition);
    }

    /** The partitions of {@code broker} whose other running in-sync replicas are all damaged. */
    List<TopicPartition> dependingOn(int broker, Draft draft) {
        return draft.partitions((id, partition) -> {
            List<Integer> others = partition.isr().stream()
                    .filter(other -> other != broker && draft.isActive(other))
                    .toList();
            return partition.replicas().contains(broker)
                    && !others.isEmpty()
                    && others.stream().allMatch(other -> has(other, id));
        });
    }
}
