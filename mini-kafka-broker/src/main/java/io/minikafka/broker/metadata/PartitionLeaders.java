package io.minikafka.broker.metadata;

import io.minikafka.common.TopicPartition;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which broker leads each partition, as this broker knows. A broker without a cluster leads all.
 *
 * <p>Threads: any.
 */
public record PartitionLeaders(int brokerId, MetadataStore metadata) {
    public boolean isCluster() {
        return metadata.isCluster();
    }

    /** How many partitions the topic has, on whatever brokers; 0 if it does not exist. */
    public int partitionCount(String topic) {
        return metadata.image().topic(topic).map(TopicImage::partitionCount).orElse(0);
    }

    /** Whether there is a topic with this name and id. */
    public boolean isTopic(String name, String topicId) {
        return metadata.image().topic(name, topicId).isPresent();
    }

    /** The broker id of the leader. Empty if there is none, or no such partition. */
    public OptionalInt of(TopicPartition partition) {
        Optional<PartitionImage> found = metadata.image().partition(partition);
        if (found.isEmpty()) {
            return OptionalInt.empty();
        }
        if (!metadata.isCluster()) {
            return OptionalInt.of(brokerId);
        }
        int leader = found.get().leader();
        return leader == PartitionImage.NO_LEADER ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    /** The same for each partition of the topic. */
    public Stream<OptionalInt> ofTopic(String topic) {
        return IntStream.range(0, partitionCount(topic)).mapToObj(number -> of(new TopicPartition(topic, number)));
    }

    public boolean isOwn(TopicPartition partition) {
        OptionalInt leader = of(partition);
        return leader.isPresent() && leader.getAsInt() == brokerId;
    }

    /** The current leader epoch of a partition in a cluster; -1 if there is no such partition. */
    public int leaderEpoch(TopicPartition partition) {
        return metadata.image()
                .partition(partition)
                .map(PartitionImage::leaderEpoch)
                .orElse(-1);
    }

    /** The epoch of the last leader that was elected without all committed records; -1 if there was none. */
    public int lossyEpoch(TopicPartition partition) {
        return metadata.image()
                .topic(partition.topic())
                .map(topic -> topic.replicas().get(partition.partition()).lossyEpoch())
                .orElse(-1);
    }
}
