package io.minikafka.broker.metrics;

import io.minikafka.broker.group.GroupObservation;
import io.minikafka.broker.topic.Partition;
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
    public static final int MAX_GROUPS = 200;

    /** Sums over all partitions and groups at one moment. They fall when a topic or a group is deleted. */
    private record Totals(long records, long bytes, long committed) {}

    private final Deque<DescribeHistory.Point> points = new ArrayDeque<>();
    private Totals before; // null until the first sample

    void add(
            long timeMs,
            List<Partition> partitions,
            List<GroupObservation> groups,
            List<DescribeHistory.Queue> queues) {
        Totals now = totals(partitions, groups);
        Totals last = before == null ? now : before;
        before = now;
        if (points.size() == MAX_POINTS) {
            points.removeFirst();
        }
        points.addLast(new DescribeHistory.Point(
                timeMs,
                Math.max(0, now.records - last.records),
                Math.max(0, now.bytes - last.bytes),
                Math.max(0, now.committed - last.committed),
                lags(groups),
                queues));
    }

    List<DescribeHistory.Point> points() {
        return List.copyOf(points);
    }

    private static Totals totals(List<Partition> partitions, List<GroupObservation> groups) {
        long records = 0;
        long bytes = 0;
        for (Partition partition : partitions) {
            bytes += partition.log().sizeInBytes();
            if (!partition.id().topic().startsWith("__")) {
                records += partition.log().logEndOffset();
            }
        }
        long committed = groups.stream()
                .flatMap(group -> group.lags().values().stream())
                .mapToLong(GroupObservation.Lag::committed)
                .sum();
        return new Totals(records, bytes, committed);
    }

    private static Map<String, Long> lags(List<GroupObservation> groups) {
        Map<String, Long> lags = new LinkedHashMap<>();
        for (GroupObservation group : groups) {
            if (lags.size() == MAX_GROUPS) {
                break;
            }
            lags.put(
                    group.groupId(),
                    group.lags().values().stream()
                            .mapToLong(GroupObservation.Lag::records)
                            .sum());
        }
        return lags;
    }
}
