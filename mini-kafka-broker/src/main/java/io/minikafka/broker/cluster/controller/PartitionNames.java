package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.text.Phrases;
import java.util.Comparator;
import java.util.List;

/** Names partitions in a message of limited length, those of the users' topics first. */
final class PartitionNames {
    private static final int MOST = 5;

    private PartitionNames() {}

    static String of(List<TopicPartition> partitions) {
        List<TopicPartition> sorted = partitions.stream()
                .sorted(Comparator.comparing(id -> TopicNames.isInternal(id.topic())))
                .toList();
        return Phrases.firstOf(sorted, MOST);
    }
}
