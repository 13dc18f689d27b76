package io.minikafka.broker.cluster;

import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.cleaner.OtherReplicas;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckCompaction;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and answers {@code checkCompaction}. Threads: the cleaner's. */
public record ClusterCompaction(int brokerId, MetadataStore metadata, LogManager logs, Peers peers)
        implements OtherReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterCompaction.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public CompletableFuture<Boolean> haveCompacted(TopicPartition partition, long offset) {
        return topicOf(partition)
                .map(topic -> ask(topic, partition, offset))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private CompletableFuture<Boolean> ask(TopicImage topic, TopicPartition partition, long offset) {
        PartitionImage image = topic.replicas().get(partition.partition());
        CheckCompaction.Request request = new CheckCompaction.Request(
                new TopicIdPartition(partition, topic.topicId()), image.partitionEpoch(), offset);
        CompletableFuture<Optional<String>> first = CompletableFuture.completedFuture(Optional.empty());
        for (int other : image.replicas()) {
            if (other != brokerId) {
                first = first.thenCombine(obstacle(other, image, request), (earlier, next) -> earlier.or(() -> next));
            }
        }
        return first.thenApply(obstacle -> {
            obstacle.ifPresent(
                    why -> LOG.info("{}: this compaction keeps tombstones and markers, because {}", partition, why));
            return obstacle.isEmpty();
        });
    }

    private CompletableFuture<Optional<String>> obstacle(
            int other, PartitionImage image, CheckCompaction.Request request) {
        String broker = "broker " + other;
        if (!image.isr().contains(other)) {
            return CompletableFuture.completedFuture(Optional.of(broker + " is not in sync"));
        }
        return peers.ask(other, request, TIMEOUT).handle((answer, failure) -> {
            if (failure != null) {
                return Optional.of(broker + " cannot be asked: "
                        + BrokerException.of(failure).getMessage());
            }
            return answer.compacted
                    ? Optional.empty()
                    : Optional.of(broker + " has not compacted up to offset " + request.offset);
        });
    }

    /** The epochs must match. Otherwise the caller may not know of a new replica that has copied uncompacted records from this one. */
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
