package io.minikafka.broker.group;

import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums the lag of the partitions of a streams group for each task, after their leaders have reported it. */
final class TaskLag {
    private TaskLag() {}

    /** The topics that the tasks read. */
    static Set<String> inputs(DescribeGroups.Streams streams) {
        return streams.subtopologies.stream().flatMap(TaskLag::inputs).collect(Collectors.toSet());
    }

    private static Stream<String> inputs(DescribeGroups.Subtopology subtopology) {
        return Stream.concat(subtopology.sourceTopics.stream(), subtopology.repartitionSourceTopics.stream());
    }

    static DescribeGroups.Group addTo(DescribeGroups.Group group) {
        Map<String, List<PartitionLag>> byTopic =
                group.partitions.stream().collect(Collectors.groupingBy(one -> one.partition.topic()));
        return group.withStreams(group.streams.map(streams -> streams.withSubtopologies(
                streams.subtopologies.stream().map(one -> addTo(one, byTopic)).toList())));
    }

    private static DescribeGroups.Subtopology addTo(
            DescribeGroups.Subtopology subtopology, Map<String, List<PartitionLag>> byTopic) {
        Map<Integer, List<PartitionLag>> byTask = inputs(subtopology)
                .flatMap(topic -> byTopic.getOrDefault(topic, List.of()).stream())
                .collect(Collectors.groupingBy(one -> one.partition.partition()));
        return subtopology.withTasks(subtopology.tasks.stream()
                .map(task -> addTo(task, byTask.getOrDefault(task.partition, List.of())))
                .toList());
    }

    private static DescribeGroups.Task addTo(DescribeGroups.Task task, List<PartitionLag> inputs) {
        return task.withLag(inputs.stream().mapToLong(one -> one.lag).sum())
                .withLagUnknown(inputs.stream().anyMatch(PartitionLag::isLagUnknown));
    }
}
