package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;

/**
 * The replication factor of a topic is the least number of replicas that the controller gives each partition, as far as there
 * are brokers. Only an administrator's reassignment changes it, so a topic regains the replicas that a removal has dropped.
 */
final class ReplicationFactors {
    private ReplicationFactors() {}

    /** @param brokers how many brokers accept replicas */
    static int wantedReplicas(TopicImage topic, PartitionImage partition, int brokers) {
        return Math.min(brokers, Math.max(factor(topic), partition.target().size()));
    }

    /** Lowers the factor before a partition gets fewer replicas on request. Otherwise the controller would add them again. */
    static void lower(TopicPartition id, int replicas, Draft draft) {
        TopicImage topic = draft.topics().get(id.topic());
        if (replicas < Math.min(factor(topic), Placement.staying(draft))) {
            draft.put(topic.withReplicationFactor(replicas));
        }
    }

    /** Raises the factor after a move has ended or was cancelled, if all partitions of the topic have more replicas now. */
    static void raise(TopicPartition id, Draft draft) {
        TopicImage topic = draft.topics().get(id.topic());
        int fewest = draft.partition(id).replicas().size();
        for (int number = topic.partitionCount() - 1; number >= 0 && fewest > factor(topic); number--) {
            PartitionImage other = draft.partition(new TopicPartition(id.topic(), number));
            int beforeMove = other.replicas().size() - other.adding().size();
            fewest = Math.min(fewest, Math.min(beforeMove, other.target().size()));
        }
        if (fewest > factor(topic)) {
            draft.put(topic.withReplicationFactor(fewest));
        }
    }

    private static int factor(TopicImage topic) {
        return Placement.replicas(topic, Integer.MAX_VALUE);
    }
}
