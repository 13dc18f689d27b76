package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.common.api.DescribeTopicRestore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What {@code describeTopicRestore} says about one run. Threads: that of the run writes, and any reads. */
final class RestoreStatus {
    /** With these limits, a client accepts the response. */
    private static final int MAX_GROUPS = 1_000;

    private static final int MAX_TODO = 100;

    final Waiting waiting;
    /** Completes with the failure of the run, or with an empty text. */
    final CompletableFuture<String> ended = new CompletableFuture<>();

    private volatile Size size = new Size(-1, 0, 0, 0);
    private volatile long copiedOffsets;
    private volatile List<String> groups = List.of();
    private volatile List<String> todo = List.of();

    private record Size(long timeMs, int partitions, long bytes, long offsets) {}

    RestoreStatus(Waiting waiting) {
        this.waiting = waiting;
    }

    void found(SavedTopic saved) {
        size = new Size(
                saved.point().timeMs(),
                saved.topic().partitionCount(),
                saved.partitions().mapToLong(SavedPartition::bytes).sum(),
                saved.partitions()
                        .mapToLong(one -> one.range().endOffset() - one.range().startOffset())
                        .sum());
    }

    void copied(long offsets) {
        if (offsets > copiedOffsets) {
            copiedOffsets = offsets;
            waiting.progressed();
        }
    }

    void copiedAll() {
        copiedOffsets = size.offsets;
    }

    void report(List<String> restoredGroups, List<String> sentences) {
        groups = restoredGroups.stream().limit(MAX_GROUPS).toList();
        int more = sentences.size() - MAX_TODO;
        todo = Stream.concat(
                        sentences.stream().limit(MAX_TODO),
                        more > 0 ? Stream.of(more + " more remarks are in the broker's log") : Stream.empty())
                .toList();
    }

    DescribeTopicRestore.Result describe() {
        boolean hasEnded = ended.isDone(); // first, so that the rest is final if it has
        Size known = size;
        return new DescribeTopicRestore.Result(
                hasEnded,
                hasEnded ? ended.join() : "",
                hasEnded ? "" : waiting.reason(),
                known.timeMs,
                known.partitions,
                known.bytes,
                known.offsets,
                copiedOffsets,
                groups,
                todo);
    }
}
