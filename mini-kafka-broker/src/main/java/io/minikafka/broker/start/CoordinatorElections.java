package io.minikafka.broker.start;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.topic.LeadershipListener;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.common.TopicPartition;

/**
 * Moves the coordinators with the leadership of their partitions.
 *
 * <p>Threads: the metadata thread. The coordinators do the work on theirs.
 */
record CoordinatorElections(MetadataStore metadata, GroupCoordinator groups, TransactionCoordinator transactions)
        implements LeadershipListener {
    @Override
    public void elected(Partition partition, int leaderEpoch) {
        TopicPartition id = partition.id();
        if (id.topic().equals(TopicNames.CONSUMER_OFFSETS)) {
            groups.elected(id.partition(), leaderEpoch, new SubscribedTopics(metadata.image()));
        } else if (id.topic().equals(TopicNames.TRANSACTION_STATE)) {
            transactions.elected(id.partition(), leaderEpoch);
        }
    }

    @Override
    public void deposed(TopicPartition partition) {
        if (partition.topic().equals(TopicNames.CONSUMER_OFFSETS)) {
            groups.deposed(partition.partition());
        } else if (partition.topic().equals(TopicNames.TRANSACTION_STATE)) {
            transactions.deposed(partition.partition());
        }
    }
}
