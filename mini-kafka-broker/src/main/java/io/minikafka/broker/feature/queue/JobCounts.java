package io.minikafka.broker.feature.queue;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CountJobs;
import io.minikafka.common.api.DescribeQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Corrects the description of queues. A coordinator counts each offset that no worker has reached as a ready job, so the partition
 * leaders tell it which of them are none, and which wait for a transaction. The counts of a leader that does not answer soon, or is too old, stay as they are.
 *
 * <p>Threads: any; only {@code reader} reads files.
 *
 * @param peers empty on a single broker
 */
public record JobCounts(
        PartitionLeaders leaders, Optional<Peers> peers, GroupSettings settings, BacklogScans scans, Executor reader) {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** {@code countJobs}, for partitions that this broker leads. */
    public CompletableFuture<CountJobs.Result> count(CountJobs.Request request) {
        return Busy.supplyOrRefuse("requests for queues", () -> scans.count(request), reader);
    }

    /** Never fails. */
    public CompletableFuture<DescribeQueues.Result> corrected(DescribeQueues.Result result) {
        Map<Integer, List<CountJobs.Backlog>> byLeader = new TreeMap<>();
        for (DescribeQueues.Group queue : result.groups) {
            for (DescribeQueues.Partition one : queue.partitions) {
                OptionalInt leader = peers.isPresent() ? leaders.of(one.partition) : OptionalInt.of(leaders.brokerId());
                if (one.progress.nextOffset >= 0 && !one.progress.lagUnknown && leader.isPresent()) {
                    byLeader.computeIfAbsent(leader.getAsInt(), id -> new ArrayList<>())
                            .add(new CountJobs.Backlog(
                                    queue.groupId,
                                    one.partition,
                                    one.progress.nextOffset,
                                    one.progress.endOffset,
                                    settings.share(queue.groupId).readCommitted()));
                }
            }
        }
        CompletableFuture<Map<Key, CountJobs.Count>> all = CompletableFuture.completedFuture(new HashMap<>());
        for (Map.Entry<Integer, List<CountJobs.Backlog>> led : byLeader.entrySet()) {
            List<CountJobs.Backlog> asked = led.getValue();
            all = all.thenCombine(ask(led.getKey(), new CountJobs.Request(asked)), (found, counts) -> {
                for (int i = 0; i < counts.size(); i++) {
                    found.put(new Key(asked.get(i).groupId, asked.get(i).partition), counts.get(i));
                }
                return found;
            });
        }
        return all.thenApply(found -> new DescribeQueues.Result(
                result.groups.stream().map(queue -> corrected(queue, found)).toList()));
    }

    private record Key(String groupId, TopicPartition partition) {}

    private CompletableFuture<List<CountJobs.Count>> ask(int leader, CountJobs.Request request) {
        return (leader == leaders.brokerId()
                        ? count(request)
                        : peers.orElseThrow().ask(leader, request, TIMEOUT))
                .handle((result, failure) -> failure == null ? result.counts : List.of());
    }

    private static DescribeQueues.Group corrected(DescribeQueues.Group queue, Map<Key, CountJobs.Count> found) {
        List<DescribeQueues.Partition> partitions = queue.partitions.stream()
                .map(one -> Optional.ofNullable(found.get(new Key(queue.groupId, one.partition)))
                        .map(count -> without(one, count))
                        .orElse(one))
                .toList();
        return new DescribeQueues.Group(queue.groupId, queue.state, queue.members, partitions, queue.error);
    }

    /** Subtracts the offsets without a job. The next offset moves past them, because all offsets from there on count as jobs. */
    private static DescribeQueues.Partition without(DescribeQueues.Partition one, CountJobs.Count found) {
        long fewer = Math.min(found.withoutJob, one.count(QueueCount.READY));
        Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
        for (QueueCount count : QueueCount.values()) {
            counts.put(count, one.count(count));
        }
        long blocked = Math.min(found.blocked, one.count(QueueCount.READY) - fewer);
        counts.put(QueueCount.READY, one.count(QueueCount.READY) - fewer - blocked);
        counts.put(QueueCount.WAITING_TRANSACTION, blocked);
        DescribeQueues.Progress before = one.progress;
        long next = fewer > 0 ? found.countedTo : before.nextOffset;
        long lag = before.lag - fewer;
        DescribeQueues.Progress recounted = new DescribeQueues.Progress(
                before.startOffset,
                next < before.endOffset ? next : -1,
                before.endOffset,
                lag,
                lag > 0 ? before.oldestMs : OptionalLong.empty(),
                before.lagUnknown,
                true,
                before.markers);
        return new DescribeQueues.Partition(one.partition, recounted, counts, one.limits, one.deadLetterError);
    }
}
