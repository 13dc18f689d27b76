package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import java.util.stream.IntStream;

/**
 * A replication factor is the least number of replicas that the controller gives a partition, as far as there are brokers. So a
 * partition regains the replicas that a removal has dropped. An administrator's reassignment changes the factor of that partition
 * only. The topic takes it over when all of its partitions have the same.
 */
final class ReplicationFactors {
    private ReplicationFactors() {}

    /** @param brokers how many brokers accept replicas */
    static int wantedReplicas(TopicPartition id, PartitionImage partition, int brokers, Draft draft) {
        return Math.min(
                brokers,
                Math.max(partition.factor(factor(id, draft)), partition.target().size()));
    }

    /** Records an administrator's choice. A partition that is on all brokers has not been given fewer replicas by choice. */
    static void choose(TopicPartition id, int replicas, Draft draft) {
        int least = replicas < Placement.staying(draft) ? 1 : factor(id, draft);
        draft.change(id, change -> change.setOwnFactor(Math.max(least, replicas)));
    }

    /** Call before replicas are dropped. Earlier releases added replicas on request without raising a factor. */
    static void remember(TopicPartition id, Draft draft) {
        PartitionImage partition = draft.partition(id);
        int replicas = partition.target().size();
        if (replicas > partition.factor(factor(id, draft))) {
            draft.change(id, change -> change.setOwnFactor(replicas));
        }
    }

    /** After a move, a partition keeps a factor of its own only if it differs from the rest of the topic. */
    static void merge(TopicPartition id, Draft draft) {
        TopicImage topic = draft.topics().get(id.topic());
        int own = draft.partition(id).ownFactor();
        if (own == factor(id, draft)) {
            followTopic(id, draft);
        } else if (own != PartitionImage.AS_TOPIC && allRestWith(own, topic, draft)) {
            draft.put(topic.withReplicationFactor(own));
            topic.partitions().forEach(each -> followTopic(each, draft));
        }
    }

    /** Starts with the last partition, because moves end in ascending order. */
    private static boolean allRestWith(int factor, TopicImage topic, Draft draft) {
        return IntStream.iterate(topic.partitionCount() - 1, number -> number >= 0, number -> number - 1)
                .mapToObj(number -> draft.partition(new TopicPartition(topic.name(), number)))
                .allMatch(partition -> partition.ownFactor() == factor && !partition.isMoving());
    }

    private static void followTopic(TopicPartition id, Draft draft) {
        draft.change(id, change -> change.setOwnFactor(PartitionImage.AS_TOPIC));
    }

    private static int factor(TopicPartition id, Draft draft) {
        return Placement.replicas(draft.topics().get(id.topic()), Integer.MAX_VALUE);
    }
}
