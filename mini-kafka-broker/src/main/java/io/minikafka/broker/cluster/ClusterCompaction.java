package io.minikafka.broker.cluster;

import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.OtherReplicas;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckCompaction;
import io.minikafka.common.api.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends and answers {@code checkCompaction}. Threads: the cleaner's. */
public record ClusterCompaction(int brokerId, MetadataStore metadata, LogManager logs, Peers peers)
        implements OtherReplicas {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public CompletableFuture<Boolean> haveCompacted(TopicPartition partition, long offset) {
        return topicOf(partition)
                .map(topic -> ask(topic, partition, offset))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private CompletableFuture<Boolean> ask(TopicImage topic, TopicPartition partition, long offset) {
        PartitionImage image = topic.replicas().get(partition.partition());
        List<Integer> others =
                image.replicas().stream().filter(id -> id != brokerId).toList();
        if (!image.isr().containsAll(others)) {
            return CompletableFuture.completedFuture(false);
        }
        CheckCompaction.Request request = new CheckCompaction.Request(
                new TopicIdPartition(partition, topic.topicId()), image.partitionEpoch(), offset);
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (int other : others) {
            all = all.thenCombine(peers.ask(other, request, TIMEOUT), (soFar, answer) -> soFar && answer.compacted);
        }
        return all;
    }

    /** A caller with another partition epoch may not know of a new replica that has copied from this one before its compaction. */
    public CheckCompaction.Result answer(CheckCompaction.Request request) {
        TopicPartition partition = request.partition.partition;
        return new CheckCompaction.Result(logs.isCompactedUpTo(partition, request.offset)
                && topicOf(partition)
                        .filter(topic -> topic.topicId().equals(request.partition.topicId))
                        .map(topic -> topic.replicas().get(partition.partition()))
                        .filter(image -> image.partitionEpoch() == request.partitionEpoch)
                        .isPresent());
    }

    private Optional<TopicImage> topicOf(TopicPartition partition) {
        return metadata.image()
                .topic(partition.topic())
                .filter(topic -> partition.partition() < topic.partitionCount());
    }
}
