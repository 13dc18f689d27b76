package io.minikafka.broker.feature.flow;

import io.minikafka.broker.group.GroupObservation;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.QueueCount;
import io.minikafka.common.api.DescribeFlow.Link;
import io.minikafka.common.api.DescribeQueues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rates of the groups and queues that this broker coordinates, in each of their topics. */
final class ReaderFlows {
    static final int MAX_PAIRS = 10_000;

    private final Rate.Window window;
    private final Throughput throughput;
    private Map<String, Reader> readers = Map.of();
    private Map<String, Reader> earlier = Map.of(); // empty between samples
    private int pairs;

    private record Reader(String kind, Map<String, Flow> topics) {}

    /** One reader in one topic. */
    private static final class Flow {
        final Rate written = new Rate();
        final Rate read = new Rate();
        boolean hasTotals;
        long lag; // -1 if it is unknown
        String verdict = "";
    }

    ReaderFlows(Rate.Window window, Throughput throughput) {
        this.window = window;
        this.throughput = throughput;
    }

    /** The groups come most alive first, so the limit omits idle ones. */
    void sample(List<GroupObservation> groups, List<DescribeQueues.Group> queues) {
        earlier = readers;
        readers = new HashMap<>();
        pairs = 0;
        queues.forEach(this::add);
        for (GroupObservation group : groups) {
            boolean isOnlyAPosition =
                    group.members() == 0 && (group.verdict().isEmpty() || CopyGroup.isId(group.groupId()));
            if (!isOnlyAPosition) {
                add(group);
            }
        }
        earlier = Map.of();
    }

    private void add(GroupObservation group) {
        group.lags().forEach((topic, lag) -> {
            if (++pairs <= MAX_PAIRS) {
                Flow flow = sample(
                        Link.GROUP, group.groupId(), topic, lag.committed(), lag.isPartial() ? -1 : lag.records());
                flow.verdict = group.verdict().orElse("");
            }
        });
    }

    private void add(DescribeQueues.Group queue) {
        queue.partitions.stream()
                .collect(Collectors.groupingBy(one -> one.partition.topic()))
                .forEach((topic, partitions) -> {
                    if (++pairs <= MAX_PAIRS) {
                        long end = partitions.stream()
                                .mapToLong(one -> one.progress.endOffset)
                                .sum();
                        long lag = partitions.stream()
                                .mapToLong(one -> one.progress.lag)
                                .sum();
                        boolean isUnknown = partitions.stream().anyMatch(one -> one.progress.lagUnknown);
                        Flow flow = sample(Link.QUEUE, queue.groupId, topic, end - lag, isUnknown ? -1 : lag);
                        flow.verdict = verdict(flow, !queue.members.isEmpty(), partitions);
                    }
                });
    }

    /** Jobs that wait for their time are no backlog. */
    private String verdict(Flow flow, boolean hasWorkers, List<DescribeQueues.Partition> partitions) {
        long finished = flow.read.perMinute(window);
        if (partitions.stream().anyMatch(one -> one.deadLetterError.isPresent())) {
            return "stalled";
        }
        if (flow.lag < 0) {
            return "unknown";
        }
        if (!hasWorkers && finished == 0) {
            return "idle";
        }
        long ready = partitions.stream()
                .mapToLong(one -> one.count(QueueCount.READY))
                .sum();
        if (ready <= finished / 12) { // the work of 5 seconds
            return "keeping_up";
        }
        return finished > flow.written.perMinute(window) ? "catching_up" : "falling_behind";
    }

    private Flow sample(String kind, String groupId, String topic, long done, long lag) {
        Reader before = earlier.get(groupId);
        Flow flow = before != null && before.topics.containsKey(topic) ? before.topics.get(topic) : new Flow();
        readers.computeIfAbsent(groupId, id -> new Reader(kind, new TreeMap<>()))
                .topics
                .put(topic, flow);
        flow.lag = lag;
        if (lag < 0) {
            throughput.addProgress(groupId, topic, flow.written.add(window, 0), flow.read.add(window, 0), lag);
            return flow;
        }
        // A first commit may skip all old records, which were neither written nor read now.
        if (!flow.hasTotals || (flow.read.total() == 0 && done > 0 && kind.equals(Link.GROUP))) {
            flow.written.restartAt(done + lag);
            flow.read.restartAt(done);
            flow.hasTotals = true;
        }
        throughput.addProgress(
                groupId, topic, flow.written.sample(window, done + lag), flow.read.sample(window, done), lag);
        return flow;
    }

    boolean isFull() {
        return pairs > MAX_PAIRS;
    }

    /** A group's verdict is about all its topics, so it needs that all are visible. */
    List<Link> links(Predicate<String> isVisibleGroup, Predicate<String> isVisibleTopic, Predicate<String> isShown) {
        return readers.keySet().stream()
                .filter(isVisibleGroup)
                .flatMap(groupId -> links(groupId, readers.get(groupId), isVisibleTopic, isShown))
                .toList();
    }

    private Stream<Link> links(
            String groupId, Reader reader, Predicate<String> isVisibleTopic, Predicate<String> isShown) {
        boolean hasVerdict = reader.kind.equals(Link.QUEUE)
                || reader.topics.keySet().stream().allMatch(isVisibleTopic);
        return reader.topics.keySet().stream().filter(isShown).map(topic -> {
            Flow flow = reader.topics.get(topic);
            return new Link(topic, reader.kind, groupId, flow.read.perMinute(window))
                    .withLag(flow.lag)
                    .withVerdict(hasVerdict ? flow.verdict : "");
        });
    }
}
