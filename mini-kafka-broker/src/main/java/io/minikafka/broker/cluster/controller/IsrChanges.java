package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.cluster.controller.ControllerRequest.AlterPartition;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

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
        request.proposal().isr().forEach((id, epoch) -> {
            boolean isMember = partition.isr().contains(id);
            if (!isMember && (brokers.isOffline(id, request.partition()) || !canJoin(partition, id, epoch, draft))) {
                throw BrokerException.ofElement(
                        ErrorCode.INELIGIBLE_REPLICA, "broker " + id + " with epoch " + epoch + " cannot join the ISR");
            }
        });
        List<Integer> isr = List.copyOf(request.proposal().isr().keySet());
        draft.change(request.partition(), change -> change.setIsr(isr));
    }

    /** A new member must have caught up since its last start, and must not be stopping. */
    private static boolean canJoin(PartitionImage partition, int id, long epoch, Draft draft) {
        return partition.replicas().contains(id)
                && draft.isActive(id)
                && draft.brokers().get(id).epoch() == epoch;
    }
}
