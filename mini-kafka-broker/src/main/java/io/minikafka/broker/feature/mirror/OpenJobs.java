package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the records of a mirrored partition that the copy has to keep although the source has deleted them: those that a queue in
 * {@code retention.consumed.by} has not finished, if it is used here. On the mirror thread, where the futures complete, too.
 */
@FunctionalInterface
interface OpenJobs {
    /** The offset of the first such record, or {@link Long#MAX_VALUE}. Fails if a coordinator cannot answer. */
    CompletableFuture<Long> first(MirrorImage mirror, TopicPartition partition);

    static OpenJobs of(TargetCluster cluster) {
        return (mirror, partition) -> {
            List<String> queues = cluster.image()
                    .topic(partition.topic())
                    .map(QueueTopics::consumedBy)
                    .orElse(List.of());
            CompletableFuture<Long> first = CompletableFuture.completedFuture(Long.MAX_VALUE);
            for (String queue : queues) {
                first = first.thenCompose(ofOthers -> new LocalGroups(cluster)
                        .neededFrom(mirror, queue, partition)
                        .thenApply(own -> Math.min(ofOthers, own)));
            }
            return first;
        };
    }
}
