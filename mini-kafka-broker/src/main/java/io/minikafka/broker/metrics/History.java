package io.minikafka.broker.metrics;

import io.minikafka.broker.group.GroupObservation;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.InternalTopics;
import io.minikafka.common.api.DescribeHistory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the last minutes looked like: a bounded number of points, each with a bounded number of groups and queues.
 *
 * <p>Threads: one.
 */
public final class History {
    static final int MAX_POINTS = 180; // 15 minutes of samples
    static final int MAX_GROUPS = 200;

    /** Sums over all partitions at one moment. They fall when a topic is deleted. */
    private record Totals(long records, long bytes) {}

    private final Deque<DescribeHistory.Point> points = new ArrayDeque<>();
    private Totals before; // null until the first sample

    /** Rounds a count, or returns -1 if it is NaN, which stands for unknown. */
    public static long orUnknown(double count) {
        return Double.isNaN(count) ? -1 : Math.max(0, Math.round(count));
    }

    void add(Sampler.Sample sample) {
        Totals now = totals(sample.partitions());
        double read = sample.groups().stream()
                .flatMap(group -> group.lags().values().stream())
                .mapToDouble(GroupObservation.Lag::read)
                .sum();
        Totals last = before == null ? now : before;
        if (points.size() == MAX_POINTS) {
            points.removeFirst();
        }
        points.addLast(new DescribeHistory.Point(
                sample.timeMs(),
                Math.max(0, now.records - last.records),
                Math.max(0, now.bytes - last.bytes),
                before == null ? 0 : orUnknown(read),
                lags(sample.groups()),
                queues(sample.queues())));
        before = now;
    }

    private static List<DescribeHistory.Queue> queues(List<SampleSource.Queue> queues) {
        Map<String, GroupObservation.Lag> sums = new LinkedHashMap<>();
        queues.forEach(queue -> sums.merge(queue.groupId(), queue.lag(), GroupObservation.Lag::plus));
        return sums.entrySet().stream()
                .filter(sum -> !sum.getValue().isPartial())
                .limit(MAX_GROUPS)
                .map(sum -> new DescribeHistory.Queue(
                        sum.getKey(),
                        sum.getValue().records(),
                        orUnknown(sum.getValue().written()),
                        orUnknown(sum.getValue().read())))
                .toList();
    }

    List<DescribeHistory.Point> points() {
        return List.copyOf(points);
    }

    private static Totals totals(List<Partition> partitions) {
        long records = 0;
        long bytes = 0;
        for (Partition partition : partitions) {
            bytes += partition.log().sizeInBytes();
            if (!InternalTopics.NAMES.contains(partition.id().topic())) {
                records += partition.numberOf(partition.log().logEndOffset());
            }
        }
        return new Totals(records, bytes);
    }

    private static Map<String, Long> lags(List<GroupObservation> groups) {
        Map<String, Long> lags = new LinkedHashMap<>();
        for (GroupObservation group : groups) {
            if (lags.size() == MAX_GROUPS) {
                break;
            }
            group.lags().values().stream()
                    .reduce(GroupObservation.Lag::plus)
                    .filter(sum -> !sum.isPartial())
                    .ifPresent(sum -> lags.put(group.groupId(), sum.records()));
        }
        return lags;
    }
}
