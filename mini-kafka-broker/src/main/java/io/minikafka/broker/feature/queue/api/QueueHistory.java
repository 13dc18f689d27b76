package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.metrics.History;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeHistory;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.DescribeQueues.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out how many records each queue has got and finished between two samples. The console does the same with its own samples,
 * in {@code charts.js}.
 *
 * <p>Threads: one.
 */
final class QueueHistory {
    private Map<String, Map<TopicPartition, Progress>> before = Map.of();

    /** Returns what has changed since the previous call. */
    List<DescribeHistory.Queue> next(List<DescribeQueues.Group> queues) {
        Map<String, Map<TopicPartition, Progress>> now = new HashMap<>();
        List<DescribeHistory.Queue> changes = new ArrayList<>();
        for (DescribeQueues.Group queue : queues) {
            if (queue.error.isEmpty() && changes.size() < History.MAX_GROUPS) {
                Map<TopicPartition, Progress> kept = new HashMap<>();
                changes.add(change(queue, before.getOrDefault(queue.groupId, Map.of()), kept));
                now.put(queue.groupId, kept);
            }
        }
        before = now;
        return changes;
    }

    /** @param kept gets what the next sample is compared with */
    private static DescribeHistory.Queue change(
            DescribeQueues.Group queue, Map<TopicPartition, Progress> earlier, Map<TopicPartition, Progress> kept) {
        long lag = 0;
        long added = 0;
        long finished = 0;
        for (DescribeQueues.Partition partition : queue.partitions) {
            Progress now = partition.progress;
            Progress old = earlier.getOrDefault(partition.partition, now);
            lag += now.lag;
            long written = now.endOffset - old.endOffset;
            if (written >= 0) {
                added += written;
                finished += Math.max(0, written + old.lag - now.lag);
            }
            // If only the end has fallen, the leader has not answered. Its next answer would look like many new
            // records.
            kept.put(partition.partition, written < 0 && now.startOffset >= old.startOffset ? old : now);
        }
        return new DescribeHistory.Queue(queue.groupId, lag, added, finished);
    }
}
