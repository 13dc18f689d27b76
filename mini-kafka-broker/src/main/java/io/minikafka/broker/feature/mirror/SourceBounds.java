package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What {@link CopyRules#listed} needs to know of the source's partitions, asked for all of them at once. On the mirror thread. */
final class SourceBounds {
    private final Map<TopicPartition, Source.Offset> earliest = new HashMap<>();
    private final Map<TopicPartition, Source.Offset> latest = new HashMap<>();
    private final Map<TopicPartition, Source.Offset> ofTime = new HashMap<>();
    private final Map<TopicPartition, Source.Offset> epochEnds = new HashMap<>();
    private final Map<String, Source.Configs> configs = new HashMap<>();

    private SourceBounds() {}

    /** @param copies of one mirror */
    static CompletableFuture<SourceBounds> of(Source source, List<PartitionCopy> copies) {
        List<TopicPartition> all =
                copies.stream().map(copy -> copy.partition.id()).toList();
        List<TopicPartition> timed = copies.stream()
                .filter(copy -> copy.rules.needsOffsetOfTime())
                .map(copy -> copy.partition.id())
                .toList();
        Map<TopicPartition, Integer> epochs = new HashMap<>();
        copies.stream()
                .filter(copy -> copy.rules.sourceEpoch() >= 0)
                .forEach(copy -> epochs.put(copy.partition.id(), copy.rules.sourceEpoch()));
        long sinceMs = copies.get(0).mirror.sinceMs();
        SourceBounds bounds = new SourceBounds();
        return source.offsets(all, Source.EARLIEST)
                .thenAccept(bounds.earliest::putAll)
                .thenCompose(done -> source.offsets(all, Source.LATEST))
                .thenAccept(bounds.latest::putAll)
                .thenCompose(done -> source.offsets(timed, sinceMs))
                .thenAccept(bounds.ofTime::putAll)
                .thenCompose(done -> source.configs(
                        timed.stream().map(TopicPartition::topic).distinct().toList()))
                .thenAccept(bounds.configs::putAll)
                .thenCompose(done -> source.epochEnds(epochs))
                .thenAccept(bounds.epochEnds::putAll)
                .thenApply(done -> bounds);
    }

    /** Passes the partition's offsets to {@code rules}, or throws the error that the source has returned for it. */
    void tell(CopyRules rules, TopicPartition partition, long nowMs) {
        long start = earliest.get(partition).orThrow();
        rules.listed(
                start,
                latest.get(partition).orThrow(),
                rules.needsOffsetOfTime() ? firstWanted(partition, start) : -1,
                epochEnd(partition),
                nowMs);
    }

    /** The old records of a compacted topic are still its state, so it is copied whole. */
    private long firstWanted(TopicPartition partition, long start) {
        Source.Configs ofTopic = configs.get(partition.topic());
        Source.throwIf(ofTopic.error());
        return ofTopic.isCompacted() ? start : ofTime.get(partition).orThrow();
    }

    /** Returns -1 if the epoch's end is unknown or the error is permanent. The copy can usually compare its last batch instead. */
    private long epochEnd(TopicPartition partition) {
        Source.Offset found = epochEnds.get(partition);
        return found == null
                        || found.error().filter(error -> !error.retriable()).isPresent()
                ? -1
                : found.orThrow();
    }
}
