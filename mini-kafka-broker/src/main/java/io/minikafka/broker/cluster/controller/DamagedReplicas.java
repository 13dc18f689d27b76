package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The replicas that lack older records until they are repaired, as in the last heartbeats. They stay in the ISR, because they still store new
 * records, but they lead only if no intact member can.
 */
final class DamagedReplicas {
    private final Map<Integer, Set<TopicPartition>> byBroker = new TreeMap<>();
    private final Set<Integer> heard = new HashSet<>(); // a new controller knows nothing of the others
    private boolean hasChanged;

    void report(int broker, Set<TopicPartition> damaged) {
        hasChanged |= heard.add(broker);
        hasChanged |= !damaged.equals(byBroker.getOrDefault(broker, Set.of()));
        if (damaged.isEmpty()) {
            byBroker.remove(broker);
        } else {
            byBroker.put(broker, damaged);
        }
    }

    /** Whether a report has changed since {@link #replaceLeaders}. */
    boolean hasChanged() {
        return hasChanged;
    }

    ReportedDamage reported() {
        return new ReportedDamage(new TreeMap<>(byBroker));
    }

    boolean has(int broker, TopicPartition partition) {
        return byBroker.getOrDefault(broker, Set.of()).contains(partition);
    }

    void requireIntactFirstReplica(TopicPartition id, Draft draft) {
        int first = draft.partition(id).replicas().get(0);
        if (has(first, id) && draft.partition(id).leader() != first) {
            throw new BrokerException(
                    ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
                    "broker " + first + " has to repair its replica of " + id + " first");
        }
    }

    /** Whether the end of a move would delete a replica that a remaining one may need for its repair. */
    boolean holdsMove(TopicPartition id, PartitionImage partition) {
        return !partition.removing().isEmpty()
                && partition.isr().stream()
                        .filter(broker -> !partition.removing().contains(broker))
                        .anyMatch(broker -> has(broker, id) || !heard.contains(broker));
    }

    /** Comes last in a decision, so that it also corrects the elections of that decision. */
    void replaceLeaders(Draft draft) {
        byBroker.keySet().retainAll(draft.brokers().keySet());
        hasChanged = false;
        if (byBroker.isEmpty()) {
            return;
        }
        for (TopicPartition id : draft.partitions((each, partition) -> has(partition.leader(), each))) {
            draft.partition(id).isr().stream()
                    .filter(broker -> draft.isActive(broker) && !has(broker, id))
                    .findFirst()
                    .ifPresent(intact -> draft.change(id, change -> change.lead(intact)));
        }
    }
}
