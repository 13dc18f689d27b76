package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Names partitions in a message of limited length, those of the users' topics first. */
final class PartitionNames {
    private static final int MOST = 5;

    private PartitionNames() {}

    static String of(List<TopicPartition> partitions) {
        String named = partitions.stream()
                .sorted(Comparator.comparing(id -> TopicNames.isInternal(id.topic())))
                .limit(MOST)
                .map(TopicPartition::toString)
                .collect(Collectors.joining(", "));
        return partitions.size() > MOST ? named + " and " + (partitions.size() - MOST) + " more" : named;
    }
}
