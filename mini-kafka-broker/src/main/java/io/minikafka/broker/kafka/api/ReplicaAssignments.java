package io.minikafka.broker.kafka.api;

import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.minikafka.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Checks the brokers that a client chose for new partitions. Without a cluster, the only broker has all of them. */
record ReplicaAssignments(BrokerAddresses brokers) {
    /** @throws BrokerException {@link ErrorCode#INVALID_REPLICA_ASSIGNMENT} */
    void checkNewTopic(String topic, List<CreatableReplicaAssignment> assignments) {
        TreeSet<Integer> partitions = new TreeSet<>();
        int replicas = assignments.get(0).brokerIds.length;
        for (CreatableReplicaAssignment assignment : assignments) {
            String partition = topic + "-" + assignment.partitionIndex;
            if (!brokers.isCluster()) {
                checkOnlyBroker(partition, assignment.brokerIds);
            } else if (replicas == 0
                    || replicas != assignment.brokerIds.length
                    || replicas != IntStream.of(assignment.brokerIds).distinct().count()) {
                throw invalid(partition + " is assigned to the brokers " + Arrays.toString(assignment.brokerIds)
                        + "; allowed: different ones, and as many for each partition");
            }
            partitions.add(assignment.partitionIndex);
        }
        if (partitions.size() != assignments.size()
                || partitions.first() != 0
                || partitions.last() != assignments.size() - 1) {
            throw invalid("topic " + topic + " has assignments for the partitions " + partitions
                    + "; allowed: each from 0 to " + (assignments.size() - 1) + " once");
        }
    }

    /** @throws BrokerException {@link ErrorCode#INVALID_REPLICA_ASSIGNMENT} */
    void checkNewPartitions(String topic, int added, List<CreatePartitionsAssignment> assignments) {
        if (added > 0 && assignments.size() != added) {
            throw invalid("topic " + topic + " has " + assignments.size() + " assignments for " + added
                    + " new partitions; allowed: one for each");
        }
        if (!brokers.isCluster()) {
            assignments.forEach(assignment -> checkOnlyBroker("a new partition of " + topic, assignment.brokerIds));
        }
    }

    private void checkOnlyBroker(String partition, int[] brokerIds) {
        if (brokerIds.length != 1 || brokerIds[0] != brokers.brokerId()) {
            throw invalid(partition + " is assigned to the brokers " + Arrays.toString(brokerIds) + "; allowed: ["
                    + brokers.brokerId() + "], the only broker");
        }
    }

    private static BrokerException invalid(String message) {
        return BrokerException.ofElement(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
    }
}
