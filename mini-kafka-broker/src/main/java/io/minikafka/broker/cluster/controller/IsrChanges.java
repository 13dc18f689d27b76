package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.cluster.controller.ControllerRequest.AlterPartition;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Decides about proposals of leaders. */
final class IsrChanges {
    private IsrChanges() {}

    static void alter(AlterPartition request, BrokerTable brokers, Draft draft) {
        PartitionImage partition = draft.partition(request.partition());
        if (partition.leader() != request.id()
                || partition.leaderEpoch() != request.proposal().leaderEpoch()) {
            throw BrokerException.ofElement(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    request.partition() + " has leader " + partition.leader() + " in epoch " + partition.leaderEpoch());
        }
        if (partition.partitionEpoch() != request.proposal().partitionEpoch()) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    request.partition() + " has changed: its partition epoch is " + partition.partitionEpoch());
        }
        // The rest of a proposal applies. Otherwise a broker that stands aside, and still copies, would keep all others
        // out.
        Map<Integer, Long> ineligible = new TreeMap<>(request.proposal().isr());
        ineligible
                .entrySet()
                .removeIf(member -> partition.isr().contains(member.getKey())
                        || (!brokers.isOffline(member.getKey(), request.partition())
                                && canJoin(partition, member.getKey(), member.getValue(), draft)));
        List<Integer> isr = request.proposal().isr().keySet().stream()
                .filter(id -> !ineligible.containsKey(id))
                .toList();
        if (!ineligible.isEmpty() && Set.copyOf(isr).equals(Set.copyOf(partition.isr()))) {
            Map.Entry<Integer, Long> first = ineligible.entrySet().iterator().next();
            throw BrokerException.ofElement(
                    ErrorCode.INELIGIBLE_REPLICA,
                    "broker " + first.getKey() + " with epoch " + first.getValue() + " cannot join the ISR");
        }
        draft.change(request.partition(), change -> change.setIsr(isr));
    }

    /** A new member must have caught up since its last start, and must not be stopping. */
    private static boolean canJoin(PartitionImage partition, int id, long epoch, Draft draft) {
        return partition.replicas().contains(id)
                && draft.isActive(id)
                && draft.brokers().get(id).epoch() == epoch;
    }
}
