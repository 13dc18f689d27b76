package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.PreviousRelease;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns the metadata of a single broker into the first image of the cluster that it founds. */
final class FirstImage {
    /** What a single broker gave to topics that set no number of replicas. In a cluster they follow its size. */
    private static final int DEFAULT_REPLICATION_FACTOR = 1;

    private static final int FOLLOWS_CLUSTER = -1;

    private FirstImage() {}

    /**
     * @param founder has all partitions, and registers next
     * @param folderFormat of the founder, which also covers what its internal topics contain
     */
    static MetadataImage of(MetadataImage single, BrokerImage founder, int folderFormat) {
        Map<String, TopicImage> topics = new TreeMap<>();
        single.topics().forEach((name, topic) -> topics.put(name, converted(topic, founder.id())));
        int format =
                folderFormat > PreviousRelease.FOLDER_FORMAT ? MetadataFormat.NEWEST : PreviousRelease.METADATA_FORMAT;
        return single.movedTo(Map.of(founder.id(), founder), 1, topics).withFormat(format);
    }

    private static TopicImage converted(TopicImage topic, int founder) {
        int replicas = topic.replicationFactor();
        return topic.withReplicas(topic.replicas().stream()
                        .map(partition -> converted(partition, founder))
                        .toList())
                .withReplicationFactor(replicas == DEFAULT_REPLICATION_FACTOR ? FOLLOWS_CLUSTER : replicas);
    }

    /** If the broker has left another cluster, the log has its epochs. */
    private static PartitionImage converted(PartitionImage partition, int founder) {
        PartitionImage first = PartitionImage.create(List.of(founder));
        return partition.replicas().isEmpty() ? first : first.inEpoch(partition.leaderEpoch() + 1);
    }
}
