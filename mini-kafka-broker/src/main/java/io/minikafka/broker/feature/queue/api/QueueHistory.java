package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.group.GroupObservation.Lag;
import io.minikafka.broker.metrics.SampleSource.Queue;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.DescribeQueues.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out how many records each queue has got and processed between two samples. The console does the same with its own samples,
 * in {@code charts.js}.
 *
 * <p>Threads: one.
 */
final class QueueHistory {
    /** With the delay of the samples, a partition that does not move is marked within a minute. */
    private static final long STILL_MS = 45_000;

    private record Key(String groupId, TopicPartition partition) {}

    /** @param stillSinceMs since when it has had jobs that are ready or behind a transaction, and none was processed */
    private record Place(long end, long markers, long processed, long stillSinceMs) {}

    private Map<Key, Place> before = Map.of();

    /** Returns what has changed since the previous call. */
    List<Queue> next(List<DescribeQueues.Group> queues, long timeMs) {
        Map<Key, Place> kept = new HashMap<>();
        List<Queue> changes = new ArrayList<>();
        for (DescribeQueues.Group queue : queues) {
            Map<String, Queue> topics = new TreeMap<>();
            queue.partitions.forEach(
                    one -> topics.merge(one.partition.topic(), change(queue, one, kept, timeMs), QueueHistory::plus));
            changes.addAll(topics.values());
        }
        before = kept;
        return changes;
    }

    /** @param kept gets what the next sample is compared with */
    private Queue change(DescribeQueues.Group queue, DescribeQueues.Partition one, Map<Key, Place> kept, long timeMs) {
        Key key = new Key(queue.groupId, one.partition);
        Progress now = one.progress;
        Place old = Objects.requireNonNullElse(before.get(key), new Place(now.endOffset, now.markers, 0, timeMs));
        long processed = one.count(QueueCount.PROCESSED);
        long ready = one.count(QueueCount.READY);
        boolean hasJobs = ready + one.count(QueueCount.WAITING_TRANSACTION) > 0;
        long stillSinceMs = !now.lagUnknown && processed == old.processed && hasJobs ? old.stillSinceMs : timeMs;
        Place place = new Place(now.endOffset, now.markers, processed, stillSinceMs);
        kept.put(key, now.lagUnknown ? before.get(key) : place);
        double added = (double) Math.max(0, now.endOffset - old.end - Math.max(0, now.markers - old.markers));
        double read = now.lagUnknown ? Double.NaN : (double) Math.max(0, processed - old.processed);
        double written = now.lagUnknown ? Double.NaN : added;
        Lag lag = new Lag(now.lag, read, written, Optional.empty(), Optional.empty(), now.lagUnknown);
        Optional<String> trouble = one.deadLetterError
                .map(error -> "stalled")
                .or(() -> Optional.of(ready > 0 ? "not_moving" : "blocked")
                        .filter(code -> timeMs - stillSinceMs > STILL_MS));
        return new Queue(queue.groupId, one.partition.topic(), !queue.members.isEmpty(), ready, lag, trouble);
    }

    private static Queue plus(Queue one, Queue other) {
        Optional<String> trouble =
                one.trouble().filter("stalled"::equals).or(other::trouble).or(one::trouble);
        Lag lag = one.lag().plus(other.lag());
        return new Queue(one.groupId(), one.topic(), one.hasWorkers(), one.ready() + other.ready(), lag, trouble);
    }
}
